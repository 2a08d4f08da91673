#!/bin/sh
# The new host takes a project's data into a data set, for compose.sh. compose_send.sh describes the stream, and parts.sh the data set.

# source_of NAME: print the path or volume that a part has on this host. One without a name has none until its container exists.
source_of() {
	if among '[!/]*:*' "$1"; then
		present_mounts | mount=$1 awk -F '\t' '$1 ":" $3 == ENVIRON["mount"] { print $2; exit }'
	else
		printf '%s\n' "$1"
	fi
}

# need_placeable SOURCE FOREIGN_MOUNTS: refuse unless this host can take such a part, and set aside what it has there.
need_placeable() {
	local path users why='' writable=''
	path=$(path_of "$1")
	# A backup tool may go on reading a project that stays here.
	[ -z "$(container_ids)" ] || writable=true
	if users=$(mounted_by "$1" "$2" "$writable" || { [ -z "$writable" ] && has_content "$1" && mounted_above "$1" "$2" true; }); then
		why=$(fact used-here containers="$users")
	elif [ "$path" != "$1" ]; then
		[ -z "$path" ] || [ "$(docker volume inspect -f '{{.Driver}} {{len .Options}}' -- "$1")" = 'local 0' ] || why=$(fact volume-with-driver)
	elif is_barred "$path" || is_kernel "$path" || is_within "$path" "$lib"; then
		refuse name-barred name="$path"
	elif [ "$(readlink -m "$path")" != "$path" ]; then
		why=$(fact unusual-path)
	elif has_mount_point "$path"; then
		why=$(fact contains-mount)
	elif has_content "$path" && { is_login_home "$path" || among '/home /opt /srv /usr/local' "$path" || object=/nonexistent is_system_path "$path"; }; then
		why=$(fact system-path)
	elif docker ps -a --format '{{.Label "com.docker.compose.project.working_dir"}}/' | grep -vxF "$object/" |
		path=$path/ awk 'index($0, ENVIRON["path"]) == 1' | grep -q .; then
		why=$(fact other-project-there)
	elif ! may_obey "$(nearest_directory "${path%/*}")/" || ! may_obey "$(store_for "$path")"; then
		why=$(fact parent-untrusted parent="$(nearest_directory "${path%/*}")")
	fi
	[ -z "$why" ] || refuse cannot-place source="$1" why="$why"
}

# placing_state NAMES: print "replaces NAME" for those that have data here.
placing_state() {
	local foreign name source
	foreign=$(foreign_mounts)
	while IFS= read -r name; do
		source=$(source_of "$name")
		[ "${source:--}" != - ] || continue
		need_placeable "$source" "$foreign"
		is_missing "$source" || { ! among '/*' "$source" && ! has_content "$source"; } || echo "replaces $(encode_path "$name")"
	done <<-END
		$1
	END
}

# Print those names on standard input that are no path in a closed directory. Anybody who proposes can name any path.
only_visible() {
	local name above
	while IFS= read -r name; do
		above=${name%/*}/
		while among '/?*' "$above" && ! as_nobody test -e "$above."; do
			as_nobody test ! -e "${above%/}" || continue 2
			above=$(dirname "$above")/
		done
		is_barred "$name" || printf '%s\n' "$name"
	done
}

need_present() {
	local name
	while IFS= read -r name; do
		! is_missing "$name" || refuse needed-here source="$name"
	done
}

receive_state() {
	local port
	need_gnu_tools
	[ -n "${p_parts:+$p_project}" ] || refuse receive-params
	[ -z "$(container_ids)" ] || refuse runs-here-already
	refuse_shared_name "$p_project"
	list_param "$p_needs" | only_visible | need_present
	for port in $(list_param "$p_ports"); do
		[ -z "$(ss -Hln "--${port#*/}" "sport = :${port%/*}" 2>/dev/null)" ] || refuse port-taken port="$port"
	done
	placing_state "$(list_param "$p_parts" | only_visible)"
}

receive_show() {
	old replaces | facts present-set-aside source
	list_param "$p_parts" | grep -vxF -- "$(list_param "$p_parts" | only_visible)" | facts closed-path source
	fact received-privately free="$(size_text "$(free_kib "$(volumes_directory)")")"
}

receive_apply() {
	local id index place name
	list_param "$p_needs" | need_present
	placing_state "$(list_param "$p_parts")" >/dev/null
	new_fetched_set
	list_param "$p_parts" | while IFS= read -r name; do
		add_part "$name"
		mkdir -m 700 "$direct$place.stage"
	done
}

# unframe COMMAND...: give it the next frame of the stream.
unframe() {
	"$lib/opsdeck-recover" read "$@" <&3
}

# receive_part NUMBER PLACE
receive_part() {
	local kib point="$tree/$1"
	kib=$(unframe head -c 20 | grep -Ex '[0-9]{1,15}')
	if ! [ "$(free_kib "$2.stage")" -gt $((kib + kib / 20 + 2 * data_reserve_kib)) ]; then
		refuse no-room-to-receive size="$(size_text "$kib")" store="${2%/*}"
	fi
	bind_part "$2.stage" "$point" ,noexec
	unframe sort -z >"$index/listed.$1"
	# Remove what is gone, or has another type now.
	cut -z -d ' ' -f 1,6- "$index/listed.$1" | sort -z >"$index/wanted"
	list_part "$point" '' | cut -z -d ' ' -f 1,6- | sort -z | comm -z -23 - "$index/wanted" | cut -z -c 3- | (cd "$point" && xargs -0r rm -rf --)
	unframe tar -xpf - -C "$point" --numeric-owner --acls --xattrs --xattrs-include='*' --delay-directory-restore 2>"$dir/messages" ||
		refuse cannot-receive how="$(how_to_read messages)"
}

# The tags are given only for the start, since other projects may use them. The ID of an image depends on how Docker stores it,
# and only one that was pulled is known to have updates.
receive_images() {
	local image name digest way
	[ ! -e "$index/images" ] || return 0
	sed -n 's/^image //p' "$index/about-move" | while read -r image name digest way; do
		if [ "$way" = sent ]; then
			image=$(cat "$index/loaded.$(echo "$name" | sum)")
			among '- localhost[:/]* 127.*' "$digest" || timeout 300 docker pull -q "$digest" >/dev/null 2>&1 || true
		elif [ -z "$(image_id "$digest")" ]; then
			pull_digest "$digest" "${digest#*@}" >&2
		fi
		echo "$(image_id "$digest" | grep . || image_id "$image") $name"
	done >"$index/images"
}

load_images() {
	local name said
	sed -n 's/^image [^ ]* \([^ ]*\) .* sent$/\1/p' "$index/about-move" | while read -r name; do
		if [ -e "$index/images" ]; then
			unframe true
		else
			said=$(unframe docker load -q 2>&1) || refuse cannot-load-image image="$name" error="${said##*"$newline"}"
			echo "${said##* }" >"$index/loaded.$(echo "$name" | sum)"
		fi
	done
}

# Make sure that each file has the type, owner, mode, size and time that it has on the old host.
finish_receiving() {
	local place number=0 key
	for place in $(places "$id"); do
		number=$((number + 1))
		list_part "$tree/$number" '' | cmp -s - "$index/listed.$number" || refuse copy-differs source="$(sed -n ${number}p "$index/names")"
		umount "$tree/$number"
		mv -T "$direct$place.stage/data" "$direct$place"
		rm -r "$direct$place.stage" "$index/listed.$number"
		sync -f "$direct$place"
	done
	for key in option file service scale mount; do
		sed -n "s/^$key //p" "$index/about-move" >"$index/${key}s"
	done
	rm "$index/wanted"
	sync -f "$index"
	record "$dir/complete" yes
}

receive_stream() {
	local tree id index place line='' number=0
	open_tree
	read -r id <"$dir/fetched"
	index=$data_index/$id
	[ ! -e "$dir/complete" ] || refuse stream-unexpected
	# A login may print something first.
	for _ in $(seq 1000); do
		IFS= read -r line <&3 || break
		[ "$line" != opsdeck-stream ] || break
	done
	[ "$line" = opsdeck-stream ] || refuse stream-unexpected
	unframe head -c 1000000 >"$index/about-move"
	[ "$(sed -n 's/^part //p' "$index/about-move" | paste -sd ,)" = "$p_parts" ] || refuse stream-unexpected
	load_images
	for place in $(places "$id"); do
		number=$((number + 1))
		receive_part $number "$place"
	done
	line=$(unframe head -c 20)
	receive_images
	[ "$line" != complete ] || finish_receiving
}

# Once the project has run here, its data is no mere copy, and start has given it another type.
receive_undo() {
	local id type
	read -r id 2>/dev/null <"$dir/fetched" && read -r _ type _ 2>/dev/null <"$data_index/$id/about" || return 0
	if [ "$type" = incomplete ] && [ ! -e "$data_index/$id/in-use" ]; then
		remove_data "$id"
		fact received-deleted
	fi
}

receive_keep() { :; }
