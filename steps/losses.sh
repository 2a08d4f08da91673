#!/bin/sh
# What replacing a container would lose, for compose.sh: settings that its files do not have, and files
# that are in no mount. See WHAT A NEW CONTAINER KEEPS in opsdeck-proposal(5).

startup_copy_bytes=67108864

# losses CONTAINER...: print "WORD CONTAINER DETAIL", by $compose_config; see print_losses in opsdeck-images.
losses() {
	local found
	if ! command -v perl >/dev/null; then
		[ $# = 0 ] || [ -n "$p_mounts" ] || [ "$verb" = down ] ||
			refuse "without perl, this host cannot tell what a new container would lose: install it, or accept any loss with \`mounts: change\`"
	elif [ $# != 0 ]; then
		found=$(printf '%s\n' "${compose_config-}" | "$lib/opsdeck-images" "${listing:-losses}" "$@" 2>&1) ||
			refuse "cannot tell what a new container would lose (${found##*"$newline"}): try again"
		printf '%s\n' "$found"
	fi
}

# find_losses OPTIONS CONTAINER...: set $lost to their losses. Call may_use with these options first. That
# leaves out the services of a profile.
find_losses() {
	local options="$1"
	shift
	lost=$(losses "$@")
	if echo "$lost" | grep -q '^orphan ' && may_use "$options$newline--profile=*"; then
		lost=$(losses "$@")
	fi
}

# lost_as 'WORD|...': print "CONTAINER DETAIL, DETAIL..." for the lines of $lost with these words.
lost_as() {
	echo "$lost" | awk -v word="$1" '
		$1 ~ "^(" word ")$" { name = $2; sub(/^[^ ]* [^ ]* /, ""); if (++count[name] <= 4) list[name] = list[name] ", " $0 }
		END { for (name in list) print name, substr(list[name], 3) (count[name] > 4 ? " and " count[name] - 4 " more" : "") }' | sort
}

# True if the step accepts the loss of files. Going back to older data must be possible whatever the newer image has written.
may_lose_files() {
	[ -n "$p_mounts$p_data" ]
}

# Print "CONTAINER WHY" for the containers in $lost whose files would be lost.
explain_lost_files() {
	local container paths
	may_lose_files || lost_as data | while read -r container paths; do
		echo "$container $container has files in no volume, which a new container would lose: $paths." \
			"Save them with \`docker cp\`, mount them, and apply that with \`do: up\` and \`mounts: change\`;" \
			"if they are of no value, list them in the service's label opsdeck.scratch"
	done
}

# The same, and for those that an update would change in more than their image.
explain_losses() {
	local container settings env
	env=$(labelled environment_file | without_dir)
	explain_lost_files
	lost_as differs | while read -r container settings; do
		echo "$container $container differs from its files in: $settings." \
			"Write what \`docker inspect\` shows into its files or ${env:-.env}; only if the files are right, apply them with \`do: up\`"
	done
	lost_as deleted | while read -r container settings; do
		echo "$container $container has deleted files of its image, which would come back: $settings." \
			"Hide them with a mount, and apply that with \`do: up\`; if they may come back, list them in the service's label opsdeck.scratch"
	done
	lost_as orphan | while read -r container _; do
		echo "$container the files no longer have the service of $container: put it back, or remove it with \`do: up\`"
	done
}

# refuse_first 'CONTAINER WHY...'
refuse_first() {
	if [ -n "$1" ]; then
		set -- "${1%%"$newline"*}"
		refuse "${1#* }"
	fi
}

# show_lost 'WORD|...' CODE
show_lost() {
	local container list
	lost_as "$1" | while read -r container list; do
		fact "$2" container="$container" list="$list"
	done
}

# show_losses CODE: describe $lost. That fact says what becomes of a container's data.
show_losses() {
	show_lost differs settings-differ
	show_lost deleted files-come-back
	show_lost data "$1"
	show_lost 'startup|changed|state' startup-files
}

# save_path CONTAINER PATH FILE BYTES: Docker reads it, and root never unpacks it. Fail if the copy is not whole.
save_path() {
	{ docker cp "$1:$2" - 2>/dev/null && : >"$3.whole"; } | head -c "$4" >"$3" &&
		rm "$3.whole" 2>/dev/null && [ "$(wc -c <"$3")" -lt "$4" ]
}

# Keep a copy of what is in $lost. Only `mounts: change` says that the operator has seen to the rest.
save_losses() {
	local word container path archive bytes
	lost_as differs | while read -r container _; do
		docker container inspect "$container" >"$dir/$container.json"
		echo "the former settings of $container are saved for 30 days in $dir/$container.json"
	done
	while read -r word container path; do
		case $word in
		data) bytes=$(df -Pk "$dir" | awk 'END { printf "%.0f", $4 * 512 }') ;; # half of what is free
		parent | startup | changed | state) bytes=$startup_copy_bytes ;;
		*) continue ;;
		esac
		archive=$(mktemp -d "$dir/lost.XXXXXX")/files.tar
		if ! save_path "$container" "$path" "$archive" "$bytes"; then
			rm "$archive"
			[ "$word" != data ] || [ -n "$p_mounts" ] ||
				refuse "$container has files in no volume that cannot be saved here: $path." \
					"Save them with \`docker cp\`, and add \`mounts: change\`"
		elif [ "$word" = data ]; then
			echo "$path of $container is saved for 30 days in $archive"
		else
			# What a start has made of the former settings must not undo the new ones.
			! echo "$lost" | grep -Eq "^differs $container (variable|mount|config|command|entrypoint)" || word=former-$word
			echo "$word $archive $container $(fact_of "$container" '{{.Id}} {{.Image}}') $path" >>"${dir%/other.*}/startup"
		fi
	done <<-END
		$lost
	END
}

# stop_leaving: stop the containers in $leaving, which may write their state as they end. keep_files has set
# $compose_config, and listed their files in $dir/added.
# shellcheck disable=SC2086 # a list of words
stop_leaving() {
	local lost archive container path
	[ -n "$leaving" ] || return 0
	docker stop $leaving >/dev/null
	lost=$(listing=added losses $leaving)
	lost=$(echo "$lost" | grep -vxFf "$dir/added" | sed 's/^added/data/')
	refuse_first "$(explain_lost_files)"
	save_losses
	grep -s '^state ' "$dir/startup" | while read -r _ archive container _ _ path; do
		! save_path "$container" "$path" "$archive.new" $startup_copy_bytes || mv "$archive.new" "$archive"
	done
}

# save_newer_files CONTAINER...: not even a full disk may keep a rollback from going on.
save_newer_files() {
	local lost p_mounts=''
	losses "$@" 2>/dev/null | grep '^data ' | while read -r lost; do
		(save_losses 2>/dev/null) || echo "NOT SAVED, and lost with its container: ${lost#data }"
	done
}

has_path() {
	[ -n "$(docker cp "$1:$2" - 2>/dev/null | head -c 100 | tr -d '\0')" ]
}

# has_directories CONTAINER PATH: true if the path's parents are directories. Docker would follow a link into a volume.
has_directories() {
	local parent="${2%/*}"
	while [ -n "$parent" ]; do
		[ "$(docker cp "$1:$parent" - 2>/dev/null | tar -tvf - 2>/dev/null | head -c 1)" = d ] || return 1
		parent=${parent%/*}
	done
}

# is_mounted CONTAINER PATH: true if writing there could change data outside the container.
# shellcheck disable=SC2016 # a template
is_mounted() {
	local mount
	fact_of "$1" '{{range .Mounts}}{{println .Destination}}{{end}}{{range $path, $_ := .HostConfig.Tmpfs}}{{println $path}}{{end}}' | grep . | {
		while IFS= read -r mount; do
			! is_within "$2" "$mount" && ! is_within "$mount" "$2" || return 0
		done
		return 1
	}
}

# save_lines FILE: of the tar archive on standard input. A binary file counts as one line.
save_lines() {
	tar -xOf - 2>/dev/null | head -c $startup_copy_bytes >"$1"
	grep -qI '' "$1" || record "$1" "$(sum <"$1")"
}

# from_image IMAGE PATH: print it as a tar archive. The container is never started.
from_image() {
	local container
	container=$(docker create --pull never --network none --entrypoint none "$1") || return
	docker cp "$container:$2" - 2>/dev/null || true
	docker rm -v "$container" >/dev/null
}

# was_edited CONTAINER OLD_IMAGE PATH ARCHIVE: true if the old container had changed more lines of its image's file than
# the new one has. What a start changes may have other values each time, but an edit has no counterpart.
was_edited() {
	from_image "$2" "$3" | save_lines "$dir/old-image"
	save_lines "$dir/old-file" <"$4"
	from_image "$(fact_of "$1" '{{.Image}}')" "$3" | save_lines "$dir/new-image"
	docker cp "$1:$3" - | save_lines "$dir/new-file"
	awk '{ lines[$0]; has[file, $0] = 1 }
		END {
			for (line in lines)
				if (has["old", line] != has["new", line])
					surplus += (has["old", line] != has["old image", line]) - (has["new", line] != has["new image", line])
			exit surplus <= 0
		}' file='old image' "$dir/old-image" file=old "$dir/old-file" file='new image' "$dir/new-image" file=new "$dir/new-file"
}

# is_needed CLASS CONTAINER IMAGE PATH ARCHIVE: true if the new container lacks this saved file or an edit of it, or if
# it is state, which it would have found at a restart too. IMAGE is that of the old container.
is_needed() {
	if among 'former-*' "$1" || is_mounted "$2" "$4"; then
		return 1
	elif ! has_path "$2" "$4" || [ "$1" = state ]; then
		return 0
	elif [ "$1" != changed ] || [ -n "$has_failed" ] || ! was_edited "$2" "$3" "$4" "$5"; then
		return 1
	fi
	[ "$(fact_of "$2" '{{.Image}}')" != "$3" ] || return 0
	may_lose_files || refuse "$4 was changed in $2, and the new image does not make that change." \
		"Mount your version of the file, or list it in the service's label opsdeck.scratch"
	return 1
}

# Print "CLASS CONTAINER ARCHIVE PATH" for the saved files that the new containers need, and name the others that differ.
needed_files() {
	local class archive container id image path
	while read -r class archive container id image path; do
		[ "$phase" = apply ] || class=${class#former-}
		if among "$id -" "$(fact_of "$container" '{{.Id}}' | grep . || echo -)"; then
			continue
		elif has_path "$container" "$path" && { among '*parent' "$class" ||
			[ "$(docker cp "$container:$path" - | tar -xOf - | sum)" = "$(tar -xOf "$archive" | sum)" ]; }; then
			continue
		elif is_needed "$class" "$container" "$image" "$path" "$archive"; then
			echo "$class $container $archive $path"
		elif [ -z "$has_failed" ] && ! among '*parent' "$class"; then
			echo "$container does not have the old $path, which is saved for 30 days in $archive" >&3
		fi
	done <"$dir/startup"
}

# put_back_startup_files HAS_FAILED CONTAINER...: set $restored to those of these containers that have got a file. They are
# stopped first, since they may write their state as they end. The caller starts them.
put_back_startup_files() {
	local has_failed="$1" needed class container archive path
	shift
	restored=''
	{ needed=$(needed_files) || exit; } 3>&1
	[ -n "$needed" ] || return 0
	while read -r class container archive path; do
		if ! among "$restored" "$container" && { is_running "$container" || among "${has_failed:+$*}" "$container"; }; then
			docker stop "$container" >/dev/null
			restored="$restored $container"
		fi
		if ! has_directories "$container" "$path"; then
			echo "$container has no place for $path, which is saved for 30 days in $archive"
			continue
		fi
		docker cp - "$container:${path%/*}/" <"$archive" >/dev/null 2>&1 ||
			refuse "cannot put $path back into $container: it is saved in $archive"
		[ "$class" = parent ] || echo "$path is put back into $container; the label opsdeck.scratch can leave it out"
	done <<-END
		$needed
	END
}
