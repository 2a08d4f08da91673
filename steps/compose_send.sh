#!/bin/sh
# The old host's part of a move, for compose.sh; see MOVING A PROJECT in opsdeck-proposal(5).
#
# The server connects the phase `stream` of send with that of receive on the new host: once while the project runs, and again
# after leave has stopped it. The stream consists of frames; see frames.pl. They hold a description of the project, the images
# that cannot be pulled, the list and the changed files of each part, and at last "complete" or "more".

# A file that has changed has another inode or ctime.
identity_format='%i:%C@ '
# An update puts such files back into the new containers, but a move does not.
no_put_back='s/^(changed|state) /data /'

# Print "SOURCE NAME" with a tab between for the project's directory, its files and its mounts. A directory comes before its contents.
move_sources() {
	local service source target
	{
		printf '%s\n' "$object" "$compose_files" | awk 'NF { print $0 "/\t" $0 }'
		present_mounts | while IFS=$tab read -r service source target _; do
			case $source in
			/*) printf '%s/\t%s\n' "$source" "$source" ;;
			*) volume_source "$source" "$service:$target" ;;
			esac
		done
	} | sort -u -t "$tab" -k 1,1 | sed "s|/$tab|$tab|"
}

# volume_source VOLUME MOUNT: a volume may stand for a directory, or have its data elsewhere. Then Compose can make it again only
# from the options in its files. Otherwise it gets the source "needs:NAME".
volume_source() {
	local about
	about=$(docker volume inspect -f '{{.Driver}} {{len .Options}} {{index .Options "o"}} {{index .Options "device"}}' -- "$1")
	case $about in
	'local 0 '*)
		printf '%s/\t%s\n' "$(path_of "$1")" "$(echo "$1" | grep -Evx '[0-9a-f]{64}' || echo "$2")"
		return
		;;
	local\ *bind*\ /*) printf '/%s/\t/%s\n' "${about#* /}" "${about#* /}" ;;
	esac
	if [ "${about%% *}" != local ] || [ "$(docker volume inspect -f '{{index .Labels "com.docker.compose.project"}}' -- "$1")" != "$(each "$(label project)")" ]; then
		printf 'needs:%s/\t%s\n' "$1" "$1"
	fi
}

is_on_file_server() {
	among 'nfs* cifs smb* ceph afs v9fs fuse' "$(timeout 10 stat -fc %T "$1" 2>/dev/null || echo nfs)"
}

# mounted_above SOURCE MOUNTS true|'': like mounted_by, for those that reach it through a directory above it. That does not count for
# the project's own directory, since a manager of projects mounts them all.
mounted_above() {
	! is_within "$1" "$object" && echo "$2" | source=$1 awk -F '\t' -v writable="$3" '
		(writable == "" || $4 == writable) && $2 ~ /^\// && index(ENVIRON["source"], $2 "/") == 1 { print $1 }' | sort -u | xargs | grep .
}

# need_copyable PATH NAME FOREIGN_MOUNTS
need_copyable() {
	local writers inner
	inner=$({ mount_points && list_param "$p_media"; } | path=$1/ awk 'index($0, ENVIRON["path"]) == 1 && !found++')
	if [ ! -e "$direct$1" ]; then
		refuse source-has-link source="$2"
	elif is_barred "$1"; then
		refuse name-barred name="$1"
	elif [ -n "$inner" ]; then
		refuse source-has-mount source="$2" mount="$inner"
	elif writers=$(mounted_by "$2" "$3" true || mounted_above "$2" "$3" true); then
		refuse source-shared source="$2" containers="$writers"
	fi
}

# is_missing NAME: true for a path or volume that does not exist, and for an empty directory, such as a mount point without its share.
is_missing() {
	[ ! -e "$(path_of "$1")" ] || [ -n "$(among '/*' "$1" && timeout 10 find -H "$1" -maxdepth 0 -type d -empty)" ]
}

# Print "part NAME PATH" for what is copied, and "needs NAME" for what the new host must have already.
move_plan() {
	local foreign path name copied=/nonexistent names=""
	foreign=$(foreign_mounts)
	while IFS=$tab read -r path name; do
		if [ "$path" = "needs:$name" ]; then
			echo "needs $name"
		elif is_declared_media "$name" || { [ "$name" = "$path" ] && { is_system_path "${path:-/}" || is_on_file_server "$path"; }; }; then
			among '// /tmp/* /var/log/* /var/tmp/* /etc/timezone/' "${name:-/}/" || is_missing "$name" || echo "needs $(encode_path "$name")"
		elif is_within "$path" "$copied" && [ -e "$direct$path" ]; then
			continue
		elif [ -e "$path" ] || [ -h "$path" ] || among '*\\*' "$path"; then
			need_copyable "$path" "$name" "$foreign"
			! printf '%s\n' "$names" | grep -qxF -- "$name" || refuse source-twice source="$name"
			echo "part $(encode_path "$name") $(encode_path "$path")"
			copied=$path names=$names$newline$name
		fi
	done <<-END
		$(move_sources)
	END
}

need_gnu_tools() {
	if ! tar --version 2>/dev/null | grep -q GNU || ! command -v perl >/dev/null; then
		refuse no-gnu-tar
	fi
}

# Refuse unless the project's files say all that its containers have, and set $compose_files and $lost.
# shellcheck disable=SC2046,SC2154 # a list of words; may_use sets the variable
need_movable() {
	local options
	list_containers_once
	check_project
	[ -n "$(running_ids)" ] || refuse no-project
	options=$(old_options)
	may_use "$options" || refuse "$distrust"
	find_losses "$options" $(names)
	lost=$(echo "$lost" | sed -E "$no_put_back")
	refuse_first "$(explain_losses)"
}

# find_unmoved CONTAINER...: set $lost to their files that are in no mount.
find_unmoved() {
	lost=$(losses "$@")
	lost=$(echo "$lost" | sed -E "$no_put_back")
}

send_state() {
	local lost file
	need_gnu_tools
	need_movable
	containers | cut -d ' ' -f 1,2,4,5 | sed 's/^/container /'
	echo "project $(each "$(label project)")"
	echo "files $(describe_files | sort | keyed_sum)"
	echo "reads $(printf '%s\n' "$compose_files" | while IFS= read -r file; do encode_path "$file"; done | paste -sd ,)"
	move_plan
	# shellcheck disable=SC2016 # a template of Docker
	each '{{range $port, $all := .HostConfig.PortBindings}}{{range $all}}{{or .HostIp "-"}} {{.HostPort}} {{$port}}{{println}}{{end}}{{end}}' |
		sed -En 's|^([^ ]*) ([0-9]+) [0-9]+/([a-z]+)$|port \2/\3 \1|p' | sort -u
}

# shellcheck disable=SC2046 # a list of words
send_show() {
	local lost name path port address kib total=0
	list_containers_once
	find_unmoved $(names)
	fact sent-twice
	while read -r name path && [ -n "$name" ]; do
		fact part-sent source="$(decode_path "$name")"
		kib=$(size_kib "$(decode_path "$path")" timeout 5)
		total=$((total + ${kib:-0}))
	done <<-END
		$(old part)
	END
	old needs | facts part-not-sent source
	fact sent-size size="$(size_text $total)"
	old port | while read -r port address; do
		among '- 0.0.0.0 127.* :: ::1' "$address" || fact port-on-address port="$port" address="$address"
	done
	external_databases | facts outside-database-stays variable
	show_lost startup startup-files
	show_lost data files-lost
}

send_apply() { :; }

send_undo() {
	(set +f && rm -f "$dir"/listed.*)
}

send_keep() { send_undo; }

# bind_part PATH POINT OPTIONS: whatever a container puts there meanwhile, no link below that point is followed.
bind_part() {
	mkdir -p "${2%/*}"
	if [ -d "$direct$1" ]; then mkdir "$2"; else touch "$2"; fi
	mount --no-canonicalize --bind "$direct$1" "$2"
	mount -o "remount,bind,nodev,nosuid,nosymfollow$3" "$2"
	grep -F " $2 " /proc/self/mountinfo | grep -q nosymfollow || refuse needs-nosymfollow
}

# Start the phase again with a private directory $tree for such mounts.
open_tree() {
	need_namespace
	tree=$var/view
	mkdir -p "$tree"
	mount -t tmpfs -o mode=700 tree "$tree"
}

# list_part DIRECTORY FORMAT: print an entry for each file below DIRECTORY/data, with what its copy must have, and then this.
# The path comes last, and errors go to $dir/messages. tar leaves sockets out. In a Proxmox container, not even root may read lost+found.
list_part() (
	cd "$1" || exit
	find data -path data/lost+found ! -readable -prune -o -type f -printf "%y %m %U %G %s:%Ts $2%p\\0" \
		-o ! -type s -printf "%y %m %U %G - $2%p\\0" 2>"$dir/messages" | sort -z
)

# frame STATUS COMMAND...: print its output as a frame, unless it ends with a higher status.
frame() {
	"$lib/opsdeck-recover" write "$@"
}

# Print "image ID NAME DIGEST pull|sent". An image is sent unless its registry offers it to everybody: it may have been built here,
# need a login, or be gone.
describe_images() {
	local name id digest way
	containers | cut -d ' ' -f 4,5 | sort -u | while read -r name id; do
		way=sent digest=$(docker image inspect -f '{{range .RepoDigests}}{{println .}}{{end}}' "$id" |
			awk -v own="$(repository_of "$name")@" 'NF && (!best || index($0, own) == 1) { best = $0 } END { print best ? best : "-" }')
		among '- localhost[:/]* 127.*' "$digest" || [ -z "$(ask_docker "$digest" 2>/dev/null)" ] || way=pull
		echo "image $id $name $digest $way"
	done
}

# Print the lines for receive_stream.
describe_move() {
	old_options | sed 's/^/option /'
	list_param "$(old reads)" | sed 's/^/file /'
	containers | awk '$3 == "running" || $3 == "restarting" { print "service", $1 }' | uniq >"$tree/services"
	[ -e "$dir/listed.services" ] || cp "$tree/services" "$dir/listed.services"
	cat "$dir/listed.services"
	containers | cut -d ' ' -f 1 | uniq -c | awk '{ print "scale", $2 "=" $1 }'
	present_mounts | sed -E "s/${tab}[0-9a-f]{64}$tab/$tab-$tab/; s/^/mount /"
	[ -e "$dir/listed.images" ] || describe_images >"$dir/listed.images"
	cat "$dir/listed.images"
	old part | cut -d ' ' -f 1 | sed 's/^/part /'
}

# send_part NUMBER STATUS: send what has changed since the last time. A file that is renamed with its directory has a new entry too.
send_part() {
	local old="$dir/listed.$1" new="$dir/listed.new"
	list_part "$tree/$1" "$identity_format" >"$new"
	# Files vanish only while the project runs. What is not listed in the end would be missing on the new host.
	[ "$2" != 0 ] || [ ! -s "$dir/messages" ] || refuse cannot-send how="$(how_to_read messages)"
	touch "$old"
	{ comm -z -13 "$old" "$new" && { grep -z '^d' "$new" || true; }; } | sort -zu -t ' ' -k 7 >"$dir/listed.changed"
	frame 0 echo "$(cd "$tree/$1" && grep -z '^f' "$dir/listed.changed" | cut -z -d ' ' -f 7- | du -kc --files0-from=- 2>/dev/null | tail -n 1 | cut -f 1)"
	frame 0 cut -z -d ' ' -f 1-5,7- "$new"
	cut -z -d ' ' -f 7- "$dir/listed.changed" |
		frame "$2" tar -cf - -C "$tree/$1" --format=posix --sparse --numeric-owner --acls --xattrs --xattrs-include='*' \
			--ignore-failed-read --null --no-recursion -T - 2>"$dir/messages" || refuse cannot-send how="$(how_to_read messages)"
	mv "$new" "$old"
}

# True if nothing has written to the parts since they were listed.
is_unchanged() {
	local number=0
	for _ in $(old part | cut -d ' ' -f 1); do
		number=$((number + 1))
		list_part "$tree/$number" "$identity_format" | cmp -s - "$dir/listed.$number" || return 1
	done
}

send_stream() {
	local tree path id number=0 verdict=complete status=0 started
	open_tree
	if [ -n "$(running_ids)" ]; then
		verdict=more status=1
	fi
	started=$(each '{{.State.StartedAt}}')
	describe_move >"$tree/about"
	echo opsdeck-stream
	frame 0 cat "$tree/about"
	sed -n 's/^image \([^ ]*\) .* sent$/\1/p' "$tree/about" | while read -r id; do
		if [ -e "$dir/listed.1" ]; then frame 0 true; else frame 0 docker save "$id"; fi
	done
	for path in $(old part | cut -d ' ' -f 2); do
		number=$((number + 1))
		bind_part "$(decode_path "$path")" "$tree/$number/data" ,ro
		# A write to a mapped file gives it a new time only if the page was on disk.
		sync -f "$tree/$number/data"
		send_part $number $status
	done
	if [ $verdict = complete ] && { [ "$(each '{{.State.StartedAt}}')" != "$started" ] || ! is_unchanged; }; then
		refuse written-while-stopped
	fi
	frame 0 echo $verdict
}

# ---- leave

# Print the paths that are set aside in the end: what the project has written to, unless others use it or it cannot be renamed.
leftover_paths() {
	local foreign source path last=/nonexistent
	foreign=$(foreign_mounts)
	present_mounts | awk -F '\t' '$4 == "true" { print $2 "/" }' | sort -u | while IFS= read -r source; do
		source=${source%/} path=$(path_of "${source%/}")
		if is_within "$path" "$last" || is_declared_media "$source" || is_system_path "$source" || [ -S "$path" ] || is_on_file_server "$path"; then
			continue
		elif ! { mounted_by "$source" "$foreign" '' || mounted_above "$source" "$foreign" ''; } >/dev/null && [ -z "$(copy_obstacle "$source" "$path")" ]; then
			echo "$path"
			last=$path
		fi
	done
}

leave_state() {
	check_project
	[ -n "$(running_ids)" ] || refuse no-project
	containers | cut -d ' ' -f 1,2,4,5 | sed 's/^/container /'
}

leave_show() {
	containers | while read -r _ container status image _; do
		fact container-removed container="$container" status="$status" image="$image"
	done
	others_among "$(project_dependents)" "$(names)" | sed -n 's/^dependent //p' | facts dependent-may-stop container
	fact left-behind
	fact started-here-again
}

# shellcheck disable=SC2046,SC2034 # a list of words; explain_lost_files reads the variable
leave_apply() {
	local lost
	record "$dir/ran" "$(running_ids)"
	disable_restarts
	stop_project
	find_unmoved $(names)
	refuse_first "$(explain_lost_files)"
	echo "result$(containers | cut -d ' ' -f 2 | sed 's/^/ removed=/' | tr -d '\n')"
}

leave_undo() {
	enable_restarts
}

# The containers are removed only now, so that a rollback finds them as they were.
leave_keep() {
	local paths project id place path
	paths=$(leftover_paths) project=$(each "$(label project)")
	remember_mounts
	container_ids | xargs -r docker rm -f >/dev/null
	docker network ls -q -f "label=com.docker.compose.project=$project" | xargs -r docker network rm >/dev/null 2>&1 || true
	[ -n "$paths" ] || return 0
	new_set "$dir/left" aside "$paths"
	read -r id <"$dir/left"
	while IFS=$tab read -r place path; do
		open_store "${place%/*}"
		mv -T "$direct$path" "$direct$place" 2>/dev/null || refuse cannot-move-aside path="$path" to="$place"
		# Docker needs the directory of a volume, and a backup job may name any of them.
		if [ -d "$direct$place" ]; then
			install -d -m "$(stat -c %a "$direct$place")" -o "$(stat -c %u "$direct$place")" -g "$(stat -c %g "$direct$place")" "$place.stage"
			mv -T "$direct$place.stage" "$direct$path"
		fi
	done <"$data_index/$id/parts"
	describe_set "$id" aside
	fact old-data-aside data="$id"
}
