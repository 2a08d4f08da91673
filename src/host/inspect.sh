#!/bin/sh
# embed: verbatim
# Defines inspect, with which the runner answers an agent. The runner reads this file.
#
# The request is one line, "TOPIC [OBJECT]". The answer has these lines:
#
#   path BASE64   the object's real path
#   public        every account can read that file
#   data BASE64   the answer itself
#
# Secrets are left out where that is possible: processes have no arguments, units no descriptions,
# and containers only the names of their variables.
#
# The functions share $topic and $object from the request, and $source, which resolve sets.
# shellcheck disable=SC3043,SC2046,SC2086,SC2154,SC2254,SC2016,SC2030,SC2031
answer_max_bytes=262144
answer_seconds=30

# has_topic [OBJECT [literally]]: true if an `inspect` line names the topic, with a pattern for the object.
has_topic() {
	local word topics its_patterns pattern
	while read -r word topics its_patterns || [ -n "$word" ]; do
		[ "$word" = inspect ] || continue
		case ,$topics, in
		,\*,) its_patterns='' ;; # `inspect *` opens nothing that needs a pattern
		*,"$topic",*) ;;
		*) continue ;;
		esac
		if [ $# = 0 ]; then
			return 0
		fi
		for pattern in $its_patterns; do
			if [ "$pattern" = "$1" ]; then
				return 0
			elif [ $# = 1 ] && among "$pattern" "$1"; then
				return 0
			fi
		done
	done <"$lib/boundary"
	return 1
}

# Refuse an inspection that one more line in the boundary would allow. The marker tells the server so.
refuse_for_line() {
	if [ "$topic" != command ]; then
		echo lacks-line >&2
	fi
	refuse "$1"
}

lacks_line() {
	refuse_for_line "the boundary lacks the line \`inspect $topic${1:+ $1}\`"
}

# refuse_barred NAME...: refuse if a `never` line matches one of these names of the object.
refuse_barred() {
	local name
	for name; do
		if is_barred "$name"; then
			refuse "the boundary bars it with a \`never\` line, which only an operator can remove"
		fi
	done
}

# Refuse unless an `inspect` line of the boundary has a pattern that matches the object.
need_pattern() {
	has_topic "$1" || lacks_line "$1"
}

# Run a command as root if an `inspect` pattern matches the object, and otherwise unprivileged.
with_rights() {
	set -- timeout $answer_seconds "$@"
	if has_topic "${object:-all}"; then
		"$@"
	else
		as_anybody "$@"
	fi
}

# Print the values of all named secrets, past and present.
named_secrets() {
	find "$var/secrets" -type f ! -name '*.places' -exec awk NF {} + 2>/dev/null
}

without_named_secrets() {
	tr '\0' ' ' | secrets=$(named_secrets) awk '
		BEGIN { n = split(ENVIRON["secrets"], values, "\n") }
		{
			for (i = 1; i <= n; i++)
				if (index($0, values[i]))
					$0 = "(a line with a named secret)"
			print
		}'
}

# Print standard input as the answer, without the lines that have a named secret.
answer() {
	printf 'data %s\n' "$(head -c $((answer_max_bytes + 1)) | without_named_secrets | encode)"
}

# Drop the lines whose first word a `never` line names.
without_barred() {
	local name rest
	while read -r name rest; do
		if ! is_barred "$name"; then
			printf '%s %s\n' "$name" "$rest"
		fi
	done
}

# Refuse a name that a program could mistake for an option, a path or a pattern.
need_name() {
	case $object in
	'') refuse "$topic needs a name" ;;
	[!A-Za-z0-9_]* | *[!A-Za-z0-9_.@:+-]*) refuse "the name has invalid characters" ;;
	esac
}

# ---- paths

# Resolve the symbolic links in $object without privileges. Set $source to a form of the result in
# which the kernel follows no further links.
resolve() {
	case $object in
	'' | [!/]*) refuse "$topic needs an absolute path" ;;
	# Another spelling of a path would get around the patterns of the boundary.
	*//* | */../* | */./* | */.. | */.) refuse "the path must not have an empty part, . or .." ;;
	?*/) object=${object%/} ;;
	esac
	object=$(as_anybody readlink -f "$object" 2>/dev/null || printf %s "$object")
	case $object/ in
	*[[:cntrl:]]*) refuse "the path has a control character" ;;
	# These files reveal the arguments and the environment of processes.
	/proc/* | /sys/*) refuse "the files of the kernel are not shown" ;;
	esac
	# The name in the request was tested already, but it may have been a link.
	refuse_barred "$object"
	check_link_limit
	source=$no_links/root$object
	# proc and sysfs can also be mounted elsewhere, as in a chroot.
	case $(as_anybody stat -f -c %T "$source" 2>/dev/null) in
	proc | sysfs) refuse "the files of the kernel are not shown" ;;
	esac
	printf 'path %s\n' "$(printf %s "$object" | encode)"
}

# True if every account can read the object. With -C, the runner is not root, so it tests the modes.
is_public() {
	local above
	if [ -z "$own_dir" ]; then
		as_nobody test -r "$source"
		return
	fi
	has_mode "$object" 4 || return 1
	above=${object%/*}
	while [ -n "$above" ]; do
		has_mode "$above" 1 || return 1
		above=${above%/*}
	done
}

has_mode() {
	[ $((0$(stat -c %a "$1" 2>/dev/null) & $2)) != 0 ]
}

# Open the object as descriptor 3, with our own rights. Opening a pipe would wait for its writer.
hold_file() {
	if [ ! -f "$source" ] || ! { open_file "$object" && [ -f /proc/self/fd/3 ]; }; then
		refuse "there is no plain file of that name, or a link leads to it"
	fi
	# An account could have hard-linked a protected file to a path that the boundary allows.
	[ "$(stat -Lc %h /proc/self/fd/3)" = 1 ] || refuse "the file has a second name (a hard link)"
}

# True if $data contains a named secret. The secrets go to awk in its environment, which no other account can read.
has_named_secret() {
	printf %s "$data" | base64 -d | tr '\0' ' ' | secrets=$(named_secrets) awk '
		BEGIN { n = split(ENVIRON["secrets"], values, "\n") }
		{ for (i = 1; i <= n; i++) if (index($0, values[i])) found = 1 }
		END { exit !found }'
}

topic_file() {
	local data
	resolve
	if is_public; then
		# Read without privileges, since the file may have been replaced by now.
		as_anybody test -f "$source" || refuse "it is not a plain file: inspect it as a directory"
		data=$(as_anybody timeout $answer_seconds head -c $((answer_max_bytes + 1)) "$source" | encode)
		echo public
	elif may_read "$object"; then
		hold_file
		data=$(head -c $((answer_max_bytes + 1)) <&3 | encode)
		if [ -n "$own_dir" ] && has_mode "$object" 4; then
			echo public
		fi
	elif [ -z "$own_dir" ] && as_nobody test -x "${object%/*}/" && ! as_nobody test -e "$object"; then
		# Reveal that the file is missing only if every account could find that out.
		refuse "there is no such file"
	else
		refuse_for_line "it is missing or closed to others, and the boundary lacks the line \`read $object\`"
	fi
	if has_named_secret; then
		refuse "the file is not shown, because it has a named secret"
	fi
	printf 'data %s\n' "$data"
}

# Print the end of a log. Its path must look like a log's, or a broad pattern would expose
# /etc/shadow.
topic_log() {
	resolve
	need_pattern "$object"
	case $object in
	*/log/* | */logs/* | *[._-]log | *[._-]log.*) ;;
	*) refuse "a log has a name that ends in .log, or is in a directory log or logs" ;;
	esac
	hold_file
	tail -c $answer_max_bytes <&3 | answer
}

# Print the variable names in a file. Accept only upper-case names with a value, or the last line of
# a base64 key could be mistaken for a name.
topic_variable() {
	resolve
	need_pattern "$object"
	hold_file
	head -c $answer_max_bytes <&3 | sed -En 's/^[[:blank:]]*(export )?([A-Z_][A-Z0-9_]*)=[^=[:space:]].*/\2/p' | answer
}

check_dir() {
	resolve
	# `never DIRECTORY/*` also bars the list of its entries.
	refuse_barred "${object%/}/-"
	if ! has_topic "$object" && ! is_public; then
		refuse_for_line "it is missing or closed to others, and the boundary lacks the line \`inspect $topic $object\`"
	fi
	with_rights test -d "$source" || refuse "there is no directory of that name, or a link leads to it"
}

topic_directory() {
	check_dir
	with_rights sh -c 'cd -P "$1" && { ls -lAq --time-style=long-iso 2>/dev/null || ls -lA; }' sh "$source" 2>&1 | answer
}

# may_name PATH: true if a path that du has found can be shown.
may_name() {
	if is_barred "$1"; then
		return 1
	fi
	# As root, du also lists protected directories that no `inspect` pattern allows.
	if [ -n "$privileged" ]; then
		has_topic "$1"
	fi
}

# With a full disk, sort could not use a temporary file. So it gets only the largest entries.
list_largest() {
	local kib path
	set -- "du -xak ."
	# A line break in a name must not forge an entry.
	if du -0 /dev/null >/dev/null 2>&1; then
		set -- "du -0xak . | tr '\\n\\0' '?\\n'"
	fi
	with_rights sh -c "cd -P \"\$1\" && $(command -v nice) $1" sh "$source" 2>/dev/null | awk '
		$1 >= least {
			kept[NR] = $0
			for (count++; count > 1000; least = least * 2 + 1)
				for (i in kept)
					if (kept[i] + 0 <= least * 2) {
						delete kept[i]
						count--
					}
		}
		END { for (i in kept) print kept[i] }' | sort -rn |
		while read -r kib path; do
			path=${object%/}${path#.}
			if may_name "${path:-/}"; then
				printf '%10s %s\n' "$kib" "${path:-/}"
			fi
		done | head -n 40
}

# A file that was removed keeps its space for as long as a process has it open.
list_deleted() {
	local device its_device blocks link path process
	device=$(stat -c %d "$source")
	set +f
	find /proc/[0-9]*/fd -type l -lname '* (deleted)' -exec stat -Lc '%d %b %n' {} + 2>/dev/null |
		sort -rnk 2 | while read -r its_device blocks link; do
		if [ "$its_device" != "$device" ] || [ "$blocks" -lt 2048 ]; then
			continue
		fi
		set -f # or the boundary's patterns would be expanded
		path=$(readlink "$link")
		if ! may_name "$path"; then
			path='a file (deleted)'
		fi
		process=${link%/fd/*}
		# A line break in the name of the file or of the process must not forge an entry.
		printf '%10s %s, open in %s (%s)' $((blocks / 2)) "$path" "${process#/proc/}" "$(cat "$process/comm")" |
			tr '\n' '?'
		echo
	done | head -n 10
}

# List the mount points below $object, which are public. Leave out their sizes, since a mount may
# hang.
list_mounts() {
	below=${object%/}/ awk 'index($2, ENVIRON["below"]) == 1 && $2 != "/" && $3 != "overlay" &&
		$2 !~ /^\/(proc|sys|dev|run)(\/|$)/ && !seen[$2]++ && n++ < 20 {
		print "Not counted, since it is another file system (" $3 "): " $2 }' /proc/self/mounts
}

topic_size() {
	local privileged='' began
	check_dir
	if has_topic "$object"; then
		privileged=yes
	fi
	if [ -n "$own_dir" ]; then
		need_pattern "$object"
	fi
	read_clock
	began=$now
	{
		with_rights df -Ph "$object"
		with_rights df -Pi "$object"
		list_mounts
		echo "The largest directories and files on this file system, in KiB:"
		list_largest
		read_clock
		if [ $((now - began)) -ge $((answer_seconds * 100)) ]; then
			echo "Counting took too long, so this list is incomplete."
		fi
		if [ -n "$privileged" ]; then
			list_deleted
		else
			echo "Closed directories are not counted: the boundary lacks \`inspect size $object\`."
		fi
	} 2>/dev/null | answer
}

# ---- units

# Check the name in $object, and complete it as systemd would.
need_unit() {
	case $object in
	'' | [!A-Za-z0-9_]* | *[!A-Za-z0-9_.@:\\-]*) refuse "the name has invalid characters" ;;
	# The journals of slices and scopes contain the lines of other units, and of people's
	# sessions.
	*.slice | *.scope) refuse "slices and scopes are not shown: name a service" ;;
	*.service | *.timer | *.socket | *.mount | *.automount | *.swap | *.path | *.target | kernel) ;;
	*) object=$object.service ;;
	esac
	refuse_barred_unit "$object"
}

topic_unit() {
	[ -d /run/systemd/system ] || refuse "this host has no systemd"
	if [ -z "$object" ]; then
		systemctl list-units --all --type=service,timer,socket --plain --full --no-legend |
			awk '$2 != "not-found" && !($3 != "failed" && $1 ~ /^(systemd-|initrd-|modprobe@)/) { print $1, $3, $4 }' |
			without_barred | answer
		return
	fi
	need_unit
	# Not `systemctl status`, which prints command lines and the journal.
	systemctl show -p Names,LoadState,ActiveState,SubState,Result,UnitFileState,FragmentPath,DropInPaths \
		-p EnvironmentFiles,User,MainPID,NRestarts,ExecMainStatus,StateChangeTimestamp,Triggers,TriggeredBy \
		-p LastTriggerUSec,NextElapseUSecRealtime,Listen -- "$object" | grep -v '=$' | answer
}

# Print the units that the words of $object name. journalctl must never get a pattern, which it would
# expand to units that the boundary has not been asked about.
expand_units() {
	local name
	for name in $object; do
		case $name in
		*\**) systemctl list-units --all --type=service --plain --full --no-legend -- "$name" ;;
		*) printf '%s\n' "$name" ;;
		esac
	done 2>/dev/null | awk '!seen[$1]++ { print $1 }'
}

# check_journal UNIT: print the unit's full name, or refuse. It runs in a subshell.
check_journal() {
	local object="$1" container
	need_unit
	need_pattern "$object"
	# These journals need an exact `inspect` line. People type passwords at login prompts, and
	# cron and similar units log whole command lines.
	case $object in
	ssh* | dropbear* | *getty* | cron* | anacron.* | atd.* | user@* | run-* | opsdeck*)
		has_topic "$object" literally || lacks_line "$object"
		;;
	esac
	# A container can log to the journal of its engine, or of the unit that has started it.
	for container in $(journalctl -q -F CONTAINER_NAME 2>/dev/null); do
		if is_barred "$container" &&
			[ -n "$(journalctl -q -n 1 "CONTAINER_NAME=$container" "_SYSTEMD_UNIT=$object")" ]; then
			refuse_barred "$container"
		fi
	done
	printf '%s\n' "$object"
}

topic_journal() {
	local unit result left_out=''
	command -v journalctl >/dev/null || refuse "this host has no journal: inspect a log"
	set -- $(expand_units)
	[ $# -gt 0 ] || refuse "no service has such a name: inspect the journal of another unit, or a log"
	[ $# -le 20 ] || refuse "that names more than 20 units: use a narrower pattern"
	# Replace each unit in the arguments with the journalctl option that selects it.
	for unit; do
		shift
		if ! result=$(check_journal "$unit" 2>&1); then
			left_out="${left_out:+$left_out; }$unit: ${result##*refused: }"
			case $result in
			lacks-line*) echo lacks-line >&2 ;;
			esac
		elif [ "$result" = kernel ]; then
			set -- "$@" -k
		else
			set -- "$@" "--unit=$result"
		fi
	done
	# Without an option, journalctl would print everything.
	[ $# -gt 0 ] || refuse "$left_out"
	# Other accounts need journalctl's hint about the group that may read the journal.
	if is_root; then
		set -- -q "$@"
	fi
	{
		timeout $answer_seconds journalctl --no-pager --no-hostname -o short-iso -n 2000 "$@" 2>&1
		if [ -n "$left_out" ]; then
			printf '(left out: %s)\n' "$left_out"
		fi
	} | tail -c $answer_max_bytes | answer
}

# ---- containers

# Set $engine to docker or podman, whichever has the container. Refuse a container ID, which would
# get around the `never` lines.
find_container() {
	local unit
	need_name
	need_pattern "$object"
	for engine in docker podman; do
		case $(with_rights $engine container inspect -f '{{.Name}}' "$object" 2>/dev/null) in
		"$object" | "/$object") ;;
		*) continue ;;
		esac
		# The log of a container that systemd runs is also the journal of that unit.
		unit=$(with_rights $engine container inspect -f '{{index .Config.Labels "PODMAN_SYSTEMD_UNIT"}}' "$object")
		case $unit in
		*.service) refuse_barred_unit "$unit" ;;
		esac
		return 0
	done
	is_root || refuse "this account sees no container of that name: for those of root, see \`opsdeck setup\`"
	refuse "there is no container of that name"
}

list_containers() {
	local engine
	need_pattern '*'
	for engine in docker podman; do
		timeout $answer_seconds $engine ps -a --format '{{.Names}}  {{.Image}}  {{.Status}}  {{.Ports}}' 2>/dev/null
	done | awk '!seen[$1]++' | without_barred | answer
}

topic_container() {
	local engine
	if [ -z "$object" ]; then
		list_containers
		return
	fi
	find_container
	with_rights $engine container inspect -f 'image {{.Config.Image}}
state {{.State.Status}}, exit status {{.State.ExitCode}}, out of memory {{.State.OOMKilled}}, restarts {{.RestartCount}}
started {{.State.StartedAt}}
restart policy {{.HostConfig.RestartPolicy.Name}}
user {{.Config.User}}
privileged {{.HostConfig.Privileged}}
capabilities added {{.HostConfig.CapAdd}}, dropped {{.HostConfig.CapDrop}}
network {{.HostConfig.NetworkMode}}
ports {{json .NetworkSettings.Ports}}
compose files {{index .Config.Labels "com.docker.compose.project.config_files"}}
{{range .Mounts}}mount {{.Source}} on {{.Destination}}, writable {{.RW}}
{{end}}variables{{range .Config.Env}} {{index (split . "=") 0}}{{end}}' "$object" 2>&1 | answer
}

topic_container_log() {
	local engine
	need_name
	# A rollback saves the log of a container as NAME.failed. The lines for NAME apply to it.
	if [ -f "$var/logs/$object" ]; then
		refuse_barred "${object%.failed}"
		need_pattern "${object%.failed}"
		answer <"$var/logs/$object"
		return
	fi
	find_container
	with_rights $engine logs --timestamps --tail 2000 "$object" 2>&1 | tail -c $answer_max_bytes | answer
}

# ---- processes, sockets, accounts and packages

topic_process() {
	{
		echo "load $(cat /proc/loadavg)"
		free -m
		# Leave out kernel threads and our own session.
		if ! with_rights ps -N -s $(ps -o sid= -p $$) -o pid,ppid,rss,user:16,pcpu,etime,stat,comm --sort -rss; then
			with_rights ps -o pid,ppid,rss,user,comm
		fi | awk '$3 != 0'
	} 2>/dev/null | answer
}

# list_sockets ss|netstat: these print the names of programs and Unix sockets as they are, so any
# account can add lines. A port is therefore shown only if the list without names has it too.
list_sockets() {
	local ports
	ports=$(with_rights "$1" -lntu) || return
	{
		printf '%s\nend\n' "$ports"
		with_rights "$1" -lnptux
	} | awk -v tool="$1" '
		{ socket = $1 " " $(tool == "ss" ? 5 : 4) }
		!named { real[socket]; named = $0 == "end"; next }
		$1 ~ /^(u_|unix$)/ || socket in real'
}

topic_socket() {
	if ! list_sockets ss; then
		list_sockets netstat
	fi 2>/dev/null | tr -s ' ' | answer
}

# The fields for the password and the comment are left out.
topic_account() {
	if [ -n "$object" ]; then
		need_name
		id "$object" >/dev/null 2>&1 || refuse "there is no such account"
		{
			id "$object"
			getent passwd "$object" | cut -d : -f 1,3,4,6,7
		} 2>/dev/null | answer
		return
	fi
	{
		echo "accounts (name:uid:gid:home:shell)"
		cut -d : -f 1,3,4,6,7 /etc/passwd
		echo "groups with members (name:gid:members)"
		cut -d : -f 1,3,4 /etc/group | grep -v ':$'
	} | answer
}

topic_package() {
	if [ -n "$object" ] && command -v apt-cache >/dev/null; then
		need_name
		as_anybody timeout $answer_seconds apt-cache policy "$object" 2>&1 | answer
		return
	fi
	if command -v dpkg-query >/dev/null; then
		dpkg-query -W -f '${db:Status-Abbrev}${Package} ${Version}\n'
	elif command -v rpm >/dev/null; then
		rpm -qa
	else
		apk info -v
	fi 2>/dev/null | answer
}

inspect() {
	local topic object source
	read -r topic object
	case $topic in
	# The topic becomes part of the name of a function.
	file | variable | directory | size | log | unit | journal | container | container-log | process | socket | account | package) ;;
	*) refuse "invalid topic" ;;
	esac
	case $object in
	*[[:cntrl:]]*) refuse "the name has a control character" ;;
	esac
	echo "boundary $(sum <"$lib/boundary")"
	refuse_barred "$object"
	case $topic in
	journal) has_topic || lacks_line '*' ;;
	log | container-log) has_topic || lacks_line "$object" ;;
	*) has_topic || lacks_line ;;
	esac
	"topic_$(echo "$topic" | tr - _)" </dev/null
}
