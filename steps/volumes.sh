#!/bin/sh
# Copies and restores the data of a Compose project, for compose.sh. See THE DATA OF A COMPOSE PROJECT
# in opsdeck-proposal(5).
#
# A data set is a copy, or data that was set aside; the runner describes its index. Each of its parts
# is on the file system of the original, so a rollback only renames, and needs no space.
#
# Containers and other accounts can change the data at any moment, and a container that mounts the top
# of a file system can also change the copies there. So each path begins with $direct, after which the
# kernel follows no link, and files are opened only through `confine`. A data set is never edited.
#
# These files in $dir tell a rollback how far the step has come:
#
#   ran        the containers that the step has stopped
#   copy       the ID of a copy that may be incomplete
#   previous   the ID of the data from before the step. The project's data may have changed since.
#   aside      the ID under which the rollback keeps that changed data
#   uncopied   what the new containers can write to, and no rollback brings back
#   policies   the restart policies that were turned off
#   restored   the data from before the step is back

data_reserve_kib=32768
copy_kib_per_second=51200
large_bytes=32212254720

# ---- mounts
#
# A list of mounts has lines "SERVICE SOURCE TARGET WRITABLE", with tabs between the fields. The source
# is a path or the name of a volume.

# mounts_of CONTAINER...: an image chooses targets, so %q escapes their tabs and line breaks.
mounts_of() {
	local lines
	[ $# != 0 ] || return 0
	# shellcheck disable=SC2016 # a template of Docker
	lines=$(docker container inspect -f '{{range .Mounts}}{{if or .Name .Source}}{{printf "%q\t%q\t%q\t%t\n"
		(or (index $.Config.Labels "com.docker.compose.service") "-") (or .Name .Source) .Destination .RW}}{{end}}{{end}}' "$@") || return
	echo "$lines" | tr -d '"' | sed "/^\$/d; s|\([^$tab]\)/$tab|\1$tab|g" | sort -u
}

# Print the name of the file that has the mounts of the project from when it was last taken down.
last_mounts_file() {
	echo "$var/mounts/$(echo "$object" | sum)"
}

present_mounts() {
	local ids
	ids=$(container_ids) || return
	if [ -n "$ids" ]; then
		# shellcheck disable=SC2086 # a list of words
		mounts_of $ids
	elif [ -e "$(last_mounts_file)" ]; then
		cat "$(last_mounts_file)"
	fi
}

# Print the mounts of the running containers that do not belong to the project, with their names in place of services.
foreign_mounts() {
	local id name
	# One at a time, since any of them may be gone by now.
	docker ps --format '{{.ID}} {{.Names}}' | omit "$(container_ids | xargs)" | while read -r id name; do
		mounts_of "$id" 2>/dev/null | awk -F '\t' -v OFS='\t' -v name="${name%%,*}" 'NF { $1 = name; print }'
	done
}

# configured images|mounts 'SERVICE...': read the output of `compose config` in $view.out. Print
# "SERVICE IMAGE" for these services, or their mounts. The source of a volume without a name is "-".
# A service with volumes_from gets a mount with the target "*".
configured() {
	services=$2 awk -v what="$1" -v OFS='\t' '
		function value(   text) {
			text = $0
			sub(/^[^:]*: /, "", text)
			gsub(/^["\047]|["\047]$/, "", text)
			# Docker reports a path without "//", "." and "..", but Compose keeps them.
			while (sub(/\/\.?\/|\/\.$/, "/", text) || sub(/\/[^\/]+\/\.\.(\/|$)/, "/", text))
				continue
			if (text != "/")
				sub(/\/$/, "", text)
			return text
		}
		function add_mount() { owner[++n] = name; source[n] = "-"; target[n] = "*"; writable[n] = "true" }
		BEGIN { for (i = split(ENVIRON["services"], list); i > 0; i--) wanted[list[i]] }
		/^name: / { project = value() }
		/^[^ ]/ { section = $1 }
		/^  [^ ]/ { name = $1; gsub(/[":]/, "", name) }
		/^    [^ ]/ { key = $1 }
		section == "volumes:" && /^    name: / { volume[name] = value() }
		section != "services:" || !(name in wanted) { next }
		/^  [^ ]/ { image[name] = project "-" name }
		/^    image: / { image[name] = value() }
		/^    volumes_from:/ { add_mount() }
		key != "volumes:" { next }
		/^      - / { add_mount() }
		/^      - type: tmpfs/ { source[n] = "/dev/shm" }
		/^        source: / { source[n] = value() }
		/^        target: / { target[n] = value() }
		/^        read_only: true/ { writable[n] = "false" }
		END {
			if (what == "images")
				for (name in image)
					print name, image[name]
			else
				for (i = 1; i <= n; i++)
					print owner[i], (source[i] in volume ? volume[source[i]] : source[i]), target[i], writable[i]
		}' "$view.out"
}

# future_mounts 'SERVICE...': print the mounts that their files and their images ask for.
future_mounts() {
	local service image
	configured mounts "$1"
	configured images "$1" | while read -r service image; do
		docker image inspect -f '{{json .Config}}' "$image" | sed -n 's/.*"Volumes":{\(\("[^"]*":{},*\)*\)}.*/\1/p' |
			awk -F '"' -v OFS='\t' -v service="$service" '
				{ for (i = 2; i < NF; i += 2) { sub(/\/$/, "", $i); print service, "-", $i, "true" } }'
	done
}

# lost_mounts OLD_FILE NEW_FILE 'SERVICE...': print the writable mounts that these services lose. A
# service that is missing from the new list may have been renamed, so compare it with the added ones.
lost_mounts() {
	services=$3 awk -F '\t' '
		BEGIN { for (i = split(ENVIRON["services"], list, " "); i > 0; i--) wanted[list[i]] }
		pass == 1 { had[$1] }
		pass == 2 {
			service = $1 in had ? $1 : "(added)"
			if (!((service, $3) in source))
				source[service, $3] = $2
			mounted[$2, $3]
		}
		pass < 3 || $4 != "true" || ($1, "*") in source { next }
		$1 in wanted {
			is_unnamed = length($2) == 64 && $2 !~ /[^0-9a-f]/
			if (source[$1, $3] != $2 && !(is_unnamed && source[$1, $3] == "-"))
				print
			next
		}
		whole && ("(added)", $3) in source && !(($2, $3) in mounted)' \
		whole="$((${#p_services} == 0))" pass=1 "$1" pass=2 "$2" pass=3 "$1"
}

# path_of SOURCE: print nothing for a volume that does not exist.
path_of() {
	case $1 in
	/*) echo "$1" ;;
	*) docker volume inspect -f '{{.Mountpoint}}' -- "$1" 2>/dev/null || true ;;
	esac
}

has_content() {
	local path
	path=$(path_of "$1")
	if [ -z "$path" ]; then
		return 1
	elif [ -d "$direct$path" ]; then
		[ -n "$(find "$direct$path" -mindepth 1 -maxdepth 1 | head -n 1)" ]
	else
		[ -s "$path" ]
	fi
}

# check_mounts 'SERVICE...': a service that has lost its data usually starts as a new installation,
# and passes every test. The new source is not named, since a variable could put a secret into it.
check_mounts() {
	local service source target
	lost_mounts "$dir/old-mounts" "$dir/new-mounts" "$1" >"$dir/lost-mounts"
	while IFS=$tab read -r service source target _; do
		if ! is_system_path "$source" && has_content "$source"; then
			refuse mount-dropped service="$service" source="$source" target="$target"
		fi
	done <"$dir/lost-mounts"
}

# ---- what is copied

# obstacle PATH: print why it cannot be copied and later replaced, or nothing.
obstacle() {
	if [ ! -e "$direct$1" ]; then
		fact unusual-path
	elif is_within "$object" "$1" || is_login_home "$1" || [ "$1" = /home ]; then
		fact contains-project
	elif has_mount_point "$1"; then
		fact contains-mount
	elif among '/etc/* /usr/share/*' "$1" && ! is_within "$1" "$object"; then
		fact host-may-use
	elif ! may_obey "$(store_of "$1")"; then
		fact top-untrusted
	elif ! may_obey "$(dirname "${1%/*}/")"; then
		# That account could put a closed directory in place of the parent, and get its content copied.
		fact parent-untrusted parent="${1%/*}"
	fi
}

# mounted_by SOURCE MOUNTS true|'': print those in the list that mount it or a part of it, or fail; with "true", for writing.
mounted_by() {
	echo "$2" | source=$1/ awk -F '\t' -v writable="$3" '
		(writable == "" || $4 == writable) && index($2 "/", ENVIRON["source"]) == 1 { print $1 }' | sort -u | xargs | grep .
}

# is_own SOURCE: true for a path in the project's directory, and for a plain volume that Compose made.
is_own() {
	case $1 in
	/*) is_within "$1" "$object" ;;
	*) docker volume inspect -f '{{.Driver}} {{len .Options}} {{json .Labels}}' -- "$1" | grep -q '^local 0 .*"com[.]docker[.]' ;;
	esac
}

# has_database PATH: true if it has the files of one near its top.
has_database() {
	timeout 10 find "$direct$1" -maxdepth 2 \( -name '*.db' -o -name '*.sqlite*' -o -name PG_VERSION -o -name 'ib*data1' -o -name WiredTiger \) \
		2>/dev/null | grep -q .
}

is_media() {
	! is_own "$1" && echo "$1" | has_media_name
}

# A state must be ASCII.
as_ascii() {
	printf %s "$1" | tr -c ' -~' '?'
}

# For `state`, print "large SOURCE" for the writable mounts that take too long to copy, and "tight SOURCE" for those
# that the disk has no room for. A clone needs neither time nor room. For its own data, `up` can be given a timeout.
size_state() {
	local source path limit
	present_mounts | awk -F '\t' '$4 == "true" { print $2 }' | sort -u | while IFS= read -r source; do
		path=$(path_of "$source") limit=$large_bytes
		if [ ! -d "$direct$path" ] || is_system_path "$source" || is_media "$source" || among 'btrfs xfs' "$(stat -fc %T "$direct$path")"; then
			continue
		elif ! is_update && is_own "$source"; then
			limit=0
		fi
		timeout 10 find "$direct$path" -type f -printf '%s %k\n' 2>/dev/null |
			source=$(as_ascii "$source") awk -v limit="$limit" -v free="$(free_kib "$direct$path/.")" '
				limit && (bytes += $1) > limit { word = "large"; exit }
				(kib += $2) > free { word = "tight"; if (!limit) exit }
				END { if (word) print word, ENVIRON["source"] }'
	done
}

# copy_obstacle SOURCE PATH: print why no copy is made, or nothing.
copy_obstacle() {
	if [ "$2" != "$1" ] && [ "$(docker volume inspect -f '{{.Driver}} {{len .Options}}' -- "$1")" != 'local 0' ]; then
		fact volume-with-driver
	elif was "large $(as_ascii "$1")"; then
		fact too-large size="$(size_text $((large_bytes / 1024)))"
	elif was "tight $(as_ascii "$1")"; then
		fact no-room
	else
		obstacle "$2"
	fi
}

# is_share SOURCE PATH: true if it seems to have only files that no upgrade converts.
is_share() {
	if was "large $(as_ascii "$1")" || { echo "$1" && timeout 10 ls "$direct$2/" 2>/dev/null; } | has_media_name; then
		! has_database "$2"
	else
		return 1
	fi
}

# classify SOURCE FOREIGN_MOUNTS: print the line of data_plan for a source that is mounted writable.
classify() {
	local path action=skip detail
	path=$(path_of "$1")
	if [ -z "$path" ] || [ -S "$path" ]; then
		return 0
	elif is_system_path "$1"; then
		detail=$(fact system-path)
		if among '/dev/* /proc/* /run/* /sys/* /var/run/*' "$1/"; then
			action=omit
		fi
	elif is_media "$1"; then
		detail=$(fact media)
	elif is_declared_media "$1" && ! is_own "$1"; then
		detail=$(fact declared-media)
	elif detail=$(mounted_by "$1" "$2" true); then
		detail=$(fact shared-outside container="$detail")
		if is_own "$1" && ! is_share "$1" "$path"; then
			action=lack
		fi
	elif [ "$path" = "$1" ] && is_absent "$path" && ! among '*\\*' "$path"; then
		return 0
	else
		detail=$(copy_obstacle "$1" "$path")
		if [ -z "$detail" ]; then
			action=copy detail=$path
		elif ! is_share "$1" "$path"; then
			action=lack
		fi
	fi
	printf '%s\t%s\t%s\n' $action "$1" "$detail"
}

# Print the names of the variables that point the project to a database server outside it. Their
# values can contain passwords.
external_databases() {
	each "$(label service) {{slice .Name 1}} {{.Config.Hostname}}"'
		{{- if ne .HostConfig.NetworkMode "host"}} localhost 127.0.0.1 0.0.0.0{{end}}
		{{- range .NetworkSettings.Networks}} {{.IPAddress}}{{range .Aliases}} {{.}}{{end}}{{end}}
		{{- range .Config.Env}}{{printf "\n%q" .}}{{end}}' | awk '
		!/^"/ { for (i = 1; i <= NF; i++) inside[$i]; next }
		match($0, /^"[A-Za-z0-9_]+=/) {
			name = substr($0, 2, RLENGTH - 2)
			host = substr($0, RLENGTH + 1)
			is_url = sub(/^(jdbc:)?(postgres|mysql|mariadb|mongodb|sqlserver)[a-z0-9+]*:\/\/(.*@)?/, "", host)
			sub(/[:\/?,;"].*/, "", host)
			if (host != "" && (is_url || toupper(name) ~ /(DB|DATABASE|POSTGRES|POSTGRESQL|PG|MYSQL|MONGO)_*(HOST|HOSTNAME|SERVER)$/))
				variable[host] = name
		}
		END { for (host in variable) if (!(host in inside)) print variable[host] }' | sort -u
}

# data_plan MOUNTS: print a line for each source, with tabs between the fields:
#
#   copy SOURCE PATH
#   omit SOURCE WHY     the project leaves nothing there
#   skip SOURCE WHY     it can write there, but an old image probably does not mind
#   lack SOURCE WHY     it may have the project's data, but cannot be copied
data_plan() {
	local foreign source line copied=/nonexistent
	external_databases | facts outside-database variable | sed "s/.*/lack$tab&$tab$(fact outside-project)/"
	[ -n "$1" ] || return 0
	foreign=$(foreign_mounts)
	# With a final slash, a directory sorts right before its contents, which are copied with it.
	echo "$1" | awk -F '\t' 'NF { print $2 "/" }' | sort -u | while IFS= read -r source; do
		source=${source%/}
		# A link in a copied directory is copied as a link, without the data behind it.
		if is_within "$source" "$copied" && [ -e "$direct$source" ]; then
			continue
		elif among '*/run/postgresql* */run/mysqld*' "$source" && is_system_path "$source"; then
			line="lack$tab$source$tab$(fact outside-socket)"
		elif echo "$1" | cut -f 2,4 | grep -qxF -- "$source${tab}true"; then
			line=$(classify "$source" "$foreign")
		else
			line="omit$tab$source$tab$(fact read-only)"
		fi
		if [ "${line%%"$tab"*}" = copy ]; then
			copied=$source
		fi
		echo "$line"
	done
}

# paths_to_copy PLAN
paths_to_copy() {
	echo "$1" | sed -n "s/^copy$tab.*$tab//p"
}

# need_complete_copy PLAN
need_complete_copy() {
	local lacking
	lacking=$(echo "$1" | sed -n "s/^lack$tab//p" | head -n 1)
	if [ -n "$lacking" ] && [ -z "$p_backup" ]; then
		refuse copy-incomplete source="${lacking%"$tab"*}" why="${lacking##*"$tab"}"
	fi
}

# need_replaceable ID: refuse unless the data can be exchanged for this data set. Much can have changed
# since that was made, and a rename would take along a file system that is now mounted in the data.
need_replaceable() {
	local path why
	originals "$1" | while IFS= read -r path; do
		why=$(obstacle "$path")
		if [ -n "$why" ] && [ -e "$path" ]; then
			refuse cannot-exchange path="$path" why="$why"
		fi
	done
}

# show_estimate PATHS
show_estimate() {
	local path kib total=0 free end
	read_clock
	end=$((now / 100 + 10))
	while IFS= read -r path; do
		read_clock
		kib=$(size_kib "$path" timeout $((end > now / 100 ? end - now / 100 : 1)))
		if [ -z "$kib" ]; then
			fact copy-unmeasured
			return 0
		fi
		total=$((total + kib))
		kib=$(free_kib "$path")
		free=$((kib < ${free:-$kib} ? kib : ${free:-$kib}))
	done <<-END
		$1
	END
	fact copy-size size="$(size_text $total)" free="$(size_text "$free")" seconds=$((total / copy_kib_per_second + 1))
}

# show_plan PLAN
show_plan() {
	local action source detail
	while IFS=$tab read -r action source detail; do
		if [ ${#source} = 64 ] && ! among '*[!0-9a-f]*' "$source"; then
			source=$(fact anonymous-volume id="$(printf %.12s "$source")")
		fi
		case $action:$p_backup in
		copy:none) fact copy-declined source="$source" ;;
		copy:*) fact copied source="$source" ;;
		omit:*) fact omitted source="$source" why="$detail" ;;
		skip:*) fact skipped source="$source" why="$detail" ;;
		lack:*) fact cannot-copy source="$source" why="$detail" ;;
		esac
	done <<-END
		$1
	END
	if [ "$p_backup" != none ] && [ -n "$(paths_to_copy "$1")" ]; then
		show_estimate "$(paths_to_copy "$1")"
	fi
}

# ---- data sets

# confine PATH: mount the file or directory by itself in the phase's namespace, and print its path
# there. Whatever others put into it, that path leads to no link, no device and no other file system.
confine() {
	local point
	[ -n "${has_namespace-}" ] || return
	point=$(mktemp -d "$view.XXXXXX")$1 || return
	mkdir -p "${point%/*}" || return
	if [ -d "$direct$1" ]; then
		mkdir "$point" || return
	else
		touch "$point" || return
	fi
	mount --no-canonicalize --bind "$direct$1" "$point" || return
	mount -o remount,bind,nodev "$point" || return
	echo "$direct$point"
}

# confine_all PATHS: print a confined path for each.
confine_all() {
	local path
	echo "$1" | while IFS= read -r path; do
		confine "$path" 2>/dev/null || refuse source-gone path="$path"
	done
}

# file_system_of CONFINED_PATH: print its device number. Unlike that of stat(1), it is the same for all
# subvolumes of Btrfs.
file_system_of() {
	point=${1#"$direct"} awk '
		{ gsub(/\\040/, " ", $5) }
		$5 == ENVIRON["point"] { device = $3 }
		END { print device; exit device == "" }' /proc/self/mountinfo
}

# copy_confined CONFINED_PATH TO: copy a file or directory to a new name on the same file system.
copy_confined() {
	local to device clone=''
	if cp --version >/dev/null 2>&1; then
		clone=--reflink=auto
	fi
	to=$(confine "${2%/*}") || return
	# With FUSE, any account could have mounted a decoy in the place of the data.
	if ! device=$(file_system_of "$1") || [ "$device" != "$(file_system_of "$to")" ]; then
		echo "$1: another file system is mounted there" >&2
		return 1
	fi
	cp -aT $clone "$1" "$to/${2##*/}" || return
	sync -f "$to"
}

# can_clone STORE: true if a copy shares its blocks with the original, as on Btrfs and XFS. Before Linux
# 5.18, that fails between two mounts, so test with two.
can_clone() {
	local from to status=0
	from=$(confine "$1") || return
	to=$(confine "$1") || return
	{ echo test >"$from/test" && cp --reflink=always "$from/test" "$to/clone"; } 2>/dev/null || status=1
	rm -f "$from/test" "$to/clone"
	return $status
}

# need_space PATHS ORIGINALS ADVICE: refuse unless there is room to copy each path to the store of its
# original. Put a reserve there, which lets a rollback work after the new image has filled the disk.
need_space() {
	local path original kib store confined
	echo "$2" >"$dir/originals"
	echo "$1" | paste - "$dir/originals" | while IFS=$tab read -r path original; do
		echo "$(size_kib "$path")$tab$(store_of "$original")"
	done | awk -F '\t' '{ kib[$2] += $1 } END { for (store in kib) printf "%.0f %s\n", kib[store], store }' >"$dir/sizes"
	while read -r kib store; do
		open_store "$store"
		confined=$(confine "$store") || refuse no-bind-mount store="$store" advice="$3"
		if can_clone "$store"; then
			kib=0
		fi
		kib=$((kib + 2 * data_reserve_kib))
		if ! [ "$(free_kib "$store")" -ge $kib ]; then
			refuse copy-needs-space size="$(size_text $kib)" store="$store" free="$(size_text "$(free_kib "$store")")" advice="$3"
		fi
		if [ "$(stat -c %s "$confined/reserve" 2>/dev/null)" != $((data_reserve_kib * 1024)) ]; then
			head -c $((data_reserve_kib * 1024)) /dev/urandom >"$confined/reserve"
		fi
	done <"$dir/sizes"
}

# fill_set ID CONFINED_PATHS ADVICE: copy these paths to the parts of the data set.
fill_set() {
	local from place path
	echo "$2" | paste - "$data_index/$1/parts" | while IFS=$tab read -r from place path; do
		! exists "$place" || refuse place-taken place="$place"
		# The messages of cp have the names of private files.
		if ! copy_confined "$from" "$place" 2>"$view.err"; then
			# Make room first, or a full disk would swallow the message.
			remove_data "$1"
			refuse_quietly "$view.err" "$(fact copy-failed path="$path" error="$(sed -n 's/.*: //p' "$view.err" | tail -n 1)" advice="$3")"
		fi
	done
}

# exchange FROM_ID TO_ID: move the project's data into the second data set, and that of the first into
# its place. A part that the first no longer has is done, so this can be repeated after a crash.
exchange() {
	local from to path
	places "$1" | paste - "$data_index/$2/parts" | while IFS=$tab read -r from to path; do
		exists "${from%/*}" || refuse store-missing store="${from%/*}"
		open_store "${from%/*}"
		if ! exists "$from" || [ "$path" = - ]; then
			continue
		fi
		# Between two file systems, mv would copy the data, perhaps to one that an account has mounted.
		[ "$(store_of "$path")" = "${from%/*}" ] || refuse moved-file-system from="$from" path="$path"
		if exists "$path" && ! exists "$to"; then
			mv -T "$direct$path" "$direct$to" 2>/dev/null || refuse cannot-move-aside path="$path" to="$to"
		fi
		# If something has made the directory again, this fails unless it is empty.
		mv -T "$direct$from" "$direct$path" 2>/dev/null ||
			refuse cannot-move-back from="$from" path="$path"
		sync -f "$direct${from%/*}/."
	done
}

# ---- stopping and starting

health_wait_seconds=180

running_ids() {
	each '{{if .State.Running}}{{.State.StartedAt}} {{.Id}}{{end}}' | awk 'NF { print $2 }'
}

# Compose stops a service before those that it depends on. Without files, it goes by the labels. Another
# directory may have further services under the project's name.
# shellcheck disable=SC2046 # a list of words
stop_project() {
	[ -n "$(running_ids)" ] || return 0
	docker compose --env-file /dev/null "$(each "--project-name=$(label project)")" stop $(each "$(label service)") >/dev/null 2>&1 || true
	running_ids | xargs -r docker stop >/dev/null 2>&1 || true
	[ -z "$(running_ids)" ] || refuse containers-do-not-stop
}

# with_health STATUS: print the services that have a running container with this health.
with_health() {
	each "{{if and .State.Running .State.Health}}{{.State.Health.Status}} $(label service){{end}}" | sed -n "s/^$1 //p"
}

# await_health ['SERVICE...']: wait for those that were healthy before the step, at most until $health_deadline.
await_health() {
	[ -s "$dir/healthy" ] || return 0
	while with_health starting | pick "${1-}" | grep -qxFf "$dir/healthy"; do
		read_clock
		[ "$now" -lt "$health_deadline" ] || return 0
		sleep 1
	done
}

# start_stopped 'SERVICE...': start the containers that the step has stopped, in their earlier order,
# except those of these services, those that depend on them, and those that were replaced.
start_stopped() {
	local id line service needed skipped="$1"
	while read -r id; do
		line=$(docker container inspect -f "$(label service) $(label depends_on)" "$id" 2>/dev/null) || continue
		service=${line%% *}
		for needed in $(echo "${line#* }" | tr , '\n' | cut -d : -f 1); do
			if among "$skipped" "$needed"; then
				skipped="$skipped $service"
			else
				await_health "$needed"
			fi
		done
		if ! among "$skipped" "$service"; then
			docker start "$id" >/dev/null 2>&1 || fact does-not-start service="$service"
		fi
	done <"$dir/ran"
}

# start_again ['SERVICE...']: like start_stopped, and wait until the containers are ready for clients.
start_again() {
	local health_deadline
	[ -e "$dir/ran" ] || return 0
	read_clock
	health_deadline=$((now + health_wait_seconds * 100))
	start_stopped "${1-}"
	if [ -s "$dir/healthy" ]; then
		await_health
		# The labels do not have every dependency, so a container may have started too early, and exited.
		start_stopped "${1-}"
	fi
}

# At a boot, Docker starts even a stopped container with `restart: always`, before any rollback can
# go on. It must not find half of the data, or migrate the data that was just restored.
disable_restarts() {
	local policies
	policies=$(each "{{.Id}} {{with .HostConfig.RestartPolicy}}{{or .Name \"no\"}}:{{.MaximumRetryCount}}{{end}} $(label service) {{.Image}}")
	record "$dir/policies" "$({ cat "$dir/policies" 2>/dev/null || true; echo "$policies"; } | awk 'NF && !seen[$1]++')"
	container_ids | xargs -r docker update --restart no >/dev/null
}

# ran_before SERVICE IMAGE_ID
ran_before() {
	cut -d ' ' -f 1,5 "$dir/before" | grep -qxF -- "$1 $2"
}

# Undo disable_restarts, except for containers with a new image, which the rollback replaces.
enable_restarts() {
	local id policy service image
	[ -e "$dir/policies" ] || return 0
	while read -r id policy service image; do
		if ran_before "$service" "$image" && docker container inspect "$id" >/dev/null 2>&1; then
			docker update --restart "${policy%:0}" "$id" >/dev/null
		fi
	done <"$dir/policies"
}

# ---- copying, restoring and rolling back

# Print the new mounts of existing data.
added_mounts() {
	local service source rest
	while IFS=$tab read -r service source rest; do
		if [ "$source" != - ] && has_content "$source"; then
			echo "$service$tab$source$tab$rest"
		fi
	done <"$dir/new-mounts"
}

# fingerprint ID CONFINED_PATHS: print a text that changes if anything in them is written or renamed.
# Each directory is read after its content, so moving a changed directory out of sight also shows.
# Fail unless they still are the originals of the data set.
fingerprint() {
	local source path
	echo "$2" | paste - "$data_index/$1/parts" | while IFS=$tab read -r source _ path; do
		find "$source" -depth -exec stat -c '%i %z' {} + 2>/dev/null | sum
		[ "$(stat -c %d:%i "$direct$path" 2>/dev/null)" = "$(stat -c %d:%i "$source")" ] || exit
	done
}

# note_uncopied PLAN
note_uncopied() {
	record "$dir/uncopied" "$(echo "$1" | awk -F '\t' -v backup="$p_backup" '$1 ~ /skip|lack/ || $1 == "copy" && backup == "none" { print $2 }')"
}

# For `undo`: the server adds the words of this result to the outcome.
report_uncopied() {
	if grep -qs . "$dir/uncopied"; then
		facts writes-stay source <"$dir/uncopied"
		echo "result$(sed 's/ /%20/g; s/^/ uncopied=/' "$dir/uncopied" | tr -d '\n')"
	fi
}

# copy_data [FUNCTION]: stop the project and copy its data, if it has any. The function may stop some containers in its own way.
copy_data() {
	local plan paths sources id started before after step identity advice
	advice=$(fact back-up-yourself)
	plan=$(data_plan "$(cat "$dir/old-mounts" && added_mounts)")
	need_complete_copy "$plan"
	note_uncopied "$plan"
	paths=$(paths_to_copy "$plan")
	[ -n "$paths" ] && [ "$p_backup" != none ] || return 0
	need_space "$paths" "$paths" "$advice"
	new_set "$dir/copy" incomplete "$paths"
	read -r id <"$dir/copy"
	record "$dir/ran" "$(running_ids)"
	"${1:-true}"
	stop_project
	started=$(each '{{.State.StartedAt}}')
	sources=$(confine_all "$paths")
	before=$(fingerprint "$id" "$sources") || refuse data-moved
	fill_set "$id" "$sources" "$advice"
	[ "$(each '{{.State.StartedAt}}')" = "$started" ] || refuse started-during-copy
	copied_identities "$id" >"$dir/identities"
	# Such a copy is not consistent. And by swapping two directories, an account could have got the
	# files of a closed one copied into its own.
	if ! after=$(fingerprint "$id" "$sources") || [ "$after" != "$before" ]; then
		refuse changed-during-copy advice="$advice"
	fi
	while read -r step identity; do
		echo "$identity" >>"$step/identity"
		sync "$step/identity"
	done <"$dir/identities"
	describe_set "$id" copy
	record "$dir/previous" "$id"
}

# place_in ID PATH: print where the data set has this path, or nothing.
place_in() {
	local place path
	while IFS=$tab read -r place path; do
		if is_within "$2" "$path"; then
			echo "$place${2#"$path"}"
		fi
	done <"$data_index/$1/parts"
}

# Print the directories of the change's earlier steps on this host that are in effect, in their order.
earlier_steps() {
	local job="${dir%/*}" number other
	for number in $(set +f && printf '%s\n' "${job%-*}"-* | sed 's/.*-//' | sort -nu); do
		other=${job%-*}-$number
		if [ "$other" != "$job" ] && [ -s "$other/salt" ] && is_sibling "${other##*/}"; then
			applied_steps "$other"
		fi
	done
	applied_steps "$job"
}

# applied_steps JOB: print the directories of its steps that have succeeded and were not undone. An old
# job has none, since the boundary may have changed.
applied_steps() {
	local job="$1" event step status
	is_recent || return 0
	while read -r event step status _; do
		if among 'apply:0 rollback:0' "$event:$status" && [ ! -e "$job/$step/undo.out" ]; then
			echo "$job/$step"
		fi
	done <"$job/log"
}

# copied_identities ID: a path step undoes a new owner or mode only on the inode that it has changed.
# Print "STEP IDENTITY" for the copies of these inodes.
copied_identities() {
	local step type file place identity
	for step in $(earlier_steps); do
		read -r type _ file _ <"$step/words"
		place=$(place_in "$1" "$file")
		if [ "$type" = path ] && [ -n "$place" ] && identity=$(identity_of "$file") &&
			grep -qsxF "$identity" "$step/identity"; then
			echo "$step $(identity_of "$place")"
		fi
	done
}

# identity_of PATH: like `identity` in path.sh.
identity_of() {
	stat -c '%d:%i %F' "$direct$1" 2>/dev/null | sed 's/ empty//' | grep .
}

# repeat_step STEP: run the phase `repeat` of that step, within the time limit of this one.
# shellcheck disable=SC2034 # run_phase reads these variables
repeat_step() {
	local dir="$1" kinds="${1%/*}/kinds" self="${1%/*}/opsdeck-host" state words earlier
	state=$(cat "$dir/before") words=$(cat "$dir/words") earlier=$(cat "$dir/earlier")
	run_phase repeat 0 >/dev/null
}

# repeat_edits ID: a mounted directory can have configuration files, and a revert has just put the old
# ones back. Now that the directory is replaced, let those steps run again, with their own safeguards.
repeat_edits() {
	local step type file
	for step in $(earlier_steps); do
		read -r type _ file _ <"$step/words"
		if among 'file path' "$type" && [ -n "$(place_in "$1" "$file")" ] && ! repeat_step "$step"; then
			refuse cannot-change-restored file="$file" data="$p_data"
		fi
	done
}

# Set the project's data aside, and replace it with a copy of the data set $p_data.
restore_data() {
	local copy previous sources
	need_replaceable "$p_data"
	need_space "$(places "$p_data")" "$(originals "$p_data")" ''
	new_set "$dir/copy" incomplete "$(originals "$p_data")"
	read -r copy <"$dir/copy"
	sources=$(confine_all "$(places "$p_data")")
	fill_set "$copy" "$sources" ''
	# The data set may have expired while it was read.
	data_state >/dev/null
	record "$dir/ran" "$(running_ids)"
	stop_project
	disable_restarts
	new_set "$dir/previous" aside "$(originals "$p_data")" "$copy"
	read -r previous <"$dir/previous"
	exchange "$copy" "$previous"
	report_aside "$previous"
	repeat_edits "$previous"
	enable_restarts
	remove_data "$copy"
	note_uncopied "$(data_plan "$(cat "$dir/old-mounts")")"
	facts not-gone-back source <"$dir/uncopied"
}

# report_aside ID
report_aside() {
	local foreign source
	describe_set "$1" aside
	fact newer-set-aside data="$1"
	foreign=$(foreign_mounts)
	cut -f 2 "$dir/old-mounts" | sort -u | while IFS= read -r source; do
		if mounted_by "$source" "$foreign" '' >/dev/null && originals "$1" | grep -qxF -- "$(path_of "$source")"; then
			fact restart-outsiders source="$source"
		fi
	done
}

# bring_back ID: exchange the project's data for this data set. The disk may be full, so write
# nothing until the containers have stopped and the reserve is free.
bring_back() {
	local place
	[ -e "$data_index/$1/about" ] || refuse copy-discarded data="$1"
	stop_project
	places "$1" | while IFS= read -r place; do
		rm -f "$direct${place%/*}/reserve"
	done
	disable_restarts
	if [ ! -e "$dir/aside" ]; then
		new_set "$dir/aside" aside "$(originals "$1")" "$1"
	fi
	exchange "$1" "$(cat "$dir/aside")"
	report_aside "$(cat "$dir/aside")"
	record "$dir/restored" "$1"
	fact data-back paths="$(originals "$1" | paste -sd ' ')"
}

undo_data() {
	local name
	if [ -e "$dir/previous" ] && [ ! -e "$dir/restored" ]; then
		bring_back "$(cat "$dir/previous")"
	fi
	# By now, these data sets are empty or were never used.
	for name in copy restored; do
		if [ -e "$dir/$name" ]; then
			remove_data "$(cat "$dir/$name")"
		fi
	done
	enable_restarts
}
