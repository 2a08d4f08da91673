#!/bin/sh
# Gives the new containers those saved files that they need, for compose.sh. save_losses has listed them in $dir/startup, as
# "CLASS ARCHIVE CONTAINER OLD_ID OLD_IMAGE PATH"; src/host/images/layer.pl explains the classes.

# Describe the first entry of the tar archive on standard input, as `ls -l` would.
first_entry() {
	head -c 10240 | TAR_OPTIONS=--quoting-style=literal tar -tvf - 2>/dev/null | head -n 1
}

# entry_of CONTAINER PATH
entry_of() {
	docker cp "$1:$2" - 2>/dev/null | first_entry
}

has_path() {
	[ -n "$(entry_of "$@")" ]
}

link_target() {
	sed -n 's/^l.* -> //p'
}

# is_same CONTAINER PATH ARCHIVE
is_same() {
	[ "$(entry_of "$1" "$2" | link_target)" = "$(first_entry <"$3" | link_target)" ] &&
		[ "$(docker cp "$1:$2" - | tar -xOf - | sum)" = "$(tar -xOf "$3" | sum)" ]
}

# real_path CONTAINER PATH: follow the container's links, as Docker does when it mounts or copies.
real_path() {
	local real='' rest="$2/" name target links=0
	while [ -n "$rest" ] && [ $links -lt 40 ]; do
		name=${rest%%/*} rest=${rest#*/}
		case $name in
		'' | .) continue ;;
		..) real=${real%/*} && continue ;;
		esac
		target=$(entry_of "$1" "$real/$name" | link_target)
		case $target in
		'') real=$real/$name && continue ;;
		/*) real='' ;;
		esac
		rest=$target/$rest links=$((links + 1))
	done
	printf '%s\n' "$real"
}

# real_mounts CONTAINER: print where its mounts really are.
# shellcheck disable=SC2016 # a template
real_mounts() {
	local mount
	[ -e "$dir/real-mounts.$1" ] ||
		fact_of "$1" '{{range .Mounts}}{{println .Destination}}{{end}}{{range $path, $_ := .HostConfig.Tmpfs}}{{println $path}}{{end}}' |
		grep . | while IFS= read -r mount; do real_path "$1" "$mount"; done >"$dir/real-mounts.$1"
	cat "$dir/real-mounts.$1"
}

# is_in_layer CONTAINER PATH PART: true if the path is in no mount, has none in it, and this part of it has no link.
is_in_layer() {
	local mount
	[ "$(real_path "$1" "$3")" = "$3" ] && real_mounts "$(fact_of "$1" '{{.Id}}')" | while IFS= read -r mount; do
		! is_within "$2" "$mount" && ! is_within "$mount" "$2" || exit 1
	done
}

# has_place CLASS CONTAINER IMAGE PATH: true if writing there changes nothing but this path of this container.
# IMAGE is that of the old container. Another one may have moved the file into a volume, and left a link.
has_place() {
	if [ "$(fact_of "$2" '{{.Image}}')" = "$3" ]; then
		is_in_layer "$2" "$4" "${4%/*}"
	elif ! is_in_layer "$2" "$4" "$4"; then
		[ "$1" != state ] || may_lose_files ||
			refuse state-behind-link container="$2" path="$4" target="$(real_path "$2" "$4")"
		return 1
	fi
}

# save_lines FILE: of the tar archive on standard input. A binary file counts as one line.
save_lines() {
	tar -xOf - 2>/dev/null | head -c "${startup_copy_bytes:?}" >"$1"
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
	if among 'former-*' "$1"; then
		return 1
	elif ! has_path "$2" "$4" || [ "$1" = state ]; then
		return 0
	elif [ "$1" != changed ] || [ -n "$has_failed" ] || ! was_edited "$2" "$3" "$4" "$5"; then
		return 1
	fi
	[ "$(fact_of "$2" '{{.Image}}')" != "$3" ] || return 0
	may_lose_files || refuse change-not-in-image path="$4" container="$2"
	return 1
}

# Print "CLASS CONTAINER ARCHIVE PATH" for the saved files that the new containers need, and name the others that differ.
needed_files() {
	local class archive container id image path
	while read -r class archive container id image path; do
		[ "$phase" = apply ] || class=${class#former-}
		if among "$id -" "$(fact_of "$container" '{{.Id}}' | grep . || echo -)"; then
			continue
		elif has_path "$container" "$path" && { among '*parent' "$class" || is_same "$container" "$path" "$archive"; }; then
			continue
		elif is_needed "$class" "$container" "$image" "$path" "$archive" && has_place "$class" "$container" "$image" "$path"; then
			echo "$class $container $archive $path"
		elif [ -z "$has_failed" ] && ! among '*parent' "$class"; then
			fact old-file-missing container="$container" path="$path" archive="$archive" >&3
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
		if ! has_path "$container" "${path%/*}/." || [ "$(real_path "$container" "${path%/*}")" != "${path%/*}" ]; then
			fact no-place container="$container" path="$path" archive="$archive"
			continue
		fi
		docker cp - "$container:${path%/*}/" <"$archive" >/dev/null 2>&1 ||
			refuse cannot-put-back path="$path" container="$container" archive="$archive"
		[ "$class" = parent ] || fact put-back path="$path" container="$container"
	done <<-END
		$needed
	END
}
