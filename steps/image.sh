#!/bin/sh
# The phases of image.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`, after containers.sh.

choose_engine

# Print "IMAGE-ID CONTAINER" for each container that was created from the image name $object.
users() {
	"$engine" ps -aq | xargs -r "$engine" container inspect -f '{{.Config.Image}} {{.Image}} {{.Name}}' |
		awk -v name="$object" '$1 == name || $1 == name ":latest" || $1 ":latest" == name {
			sub(/^sha256:/, "", $2); sub(/^\//, "", $3); print $2, $3 }'
}

# ---- phases

do_state() {
	case $verb:${p_id:+id}:$object in
	tag:*@* | tag::* | pull:id:*) refuse wrong-params ;;
	esac
	# Podman would resolve a short name by its own rules, perhaps to another registry.
	if [ "$engine" != docker ] && [ "$(registry_of "$object")" != "${object%%/*}" ]; then
		refuse no-registry image="$object"
	fi
	echo "here $(image_id "$object")"
	if [ "$verb" != tag ]; then
		bind_image "$object"
	fi
}

do_show() {
	local digest here ran
	digest=$(old pull | cut -d ' ' -f 2) here=$(old here) ran=$(users | sed -n '1s/ .*//p')
	if [ -n "$here" ]; then
		"$engine" image inspect -f '{{.Created}}' "$here" | cut -c 1-10 | facts built date
	fi
	if [ "$verb" = tag ]; then
		[ -n "$(image_id "$p_id")" ] || refuse image-gone
	elif "$engine" image inspect -f '{{.RepoDigests}}' "$object" 2>/dev/null | grep -qF "@$digest"; then
		fact up-to-date digest="$digest"
	else
		"$engine" image inspect -f '{{range .RepoDigests}}{{println .}}{{end}}' "$object" 2>/dev/null | sed -n '1s/.*@/remove /p'
		echo "add $digest"
	fi
	if [ -n "$ran" ]; then
		users | cut -d ' ' -f 2 | xargs | facts used-by containers
	fi
	case $here:$object in
	:* | *@*)
		fact image-stays
		echo revert
		;;
	*)
		fact tag-back
		echo "revert tag $object id=${ran:-$here}${p_engine:+ engine=$p_engine}"
		;;
	esac
}

do_apply() {
	if [ "$verb" = tag ]; then
		cancel_expiry "image.$(image_id "$p_id")"
		"$engine" tag "$p_id" "$object"
	else
		pull_images
	fi
}

do_undo() {
	if [ -z "$(old here)" ] || [ "$(old here)" = "$(image_id "$object")" ]; then
		return 0
	fi
	"$engine" tag "$(old here)" "$object"
	fact tag-restored
}
