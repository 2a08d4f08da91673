#!/bin/sh
# embed: verbatim
# Serves the requests and commands.

# List what can be restored; see backup_browse.sh. The request has three lines: a repository, a
# snapshot and a directory. If one of the first two is empty, the choices for it are listed.
browse() {
	local repository snapshot path message
	read -r repository
	read -r snapshot
	IFS= read -r path
	if [ -z "$repository" ]; then
		list_repositories | awk '{ printf "{\"type\":\"repository\",\"name\":\"%s\"}\n", $1 }'
		return
	fi
	case $snapshot in
	*[!0-9a-f]*) refuse "invalid snapshot" ;;
	esac
	# Another spelling of a path would get around the patterns of the boundary.
	case ${path%/}/ in
	[!/]* | *//* | */./* | */../* | *[[:cntrl:]]*) refuse "the path must be absolute and plain" ;;
	esac
	if is_barred "${path%/}" || is_barred "${path%/}/-"; then
		refuse "the boundary bars $path with a \`never\` line"
	elif ! find_repository "$repository"; then
		refuse "this repository is not declared on the host: run \`opsdeck host enrol\`"
	elif ! has_line backup restore "${path:-/}" "repository=$repository"; then
		refuse "the boundary has no line \`may backup restore\` for $path: run \`opsdeck host enrol\`"
	fi
	{
		message=$("$lib/opsdeck-as" "$backup_user" "$lib/opsdeck-backup" "$repository" "$backup_env_file" \
			"$backup_password_file" "$backup_program" browse ${snapshot:+"$snapshot" "${path:-/}"} 2>&1 >&3)
	} 3>&1 || refuse "$backup_program cannot list it: ${message%%"$newline"*}"
}

# serve look|apply: the first line of the request is VERSION WHAT [JOB SEEN [HASH|SALT]].
serve() {
	local its_version request name seen status outcome
	read -r its_version request name seen hash
	if [ "$its_version" != $version ]; then
		refuse "the runner has version $version: run \`opsdeck host enrol\`"
	fi
	echo "opsdeck-host $version"
	if [ "$request" = hello ]; then
		return 0
	fi
	# The mode comes from the gate, not from the request. Only `apply` reaches jobs and scripts.
	case $1:$request in
	look:preview | look:watch | look:program | apply:browse | *:system)
		"$request" "$name"
		return
		;;
	apply:exec | apply:ask)
		. "$lib/inspect.sh"
		. "$lib/exec.sh"
		"serve_$request" "$name"
		return
		;;
	look:inspect)
		# Set a time limit: any account can replace its file with a FIFO, and opening that
		# would block.
		timeout -s KILL $inspect_seconds /bin/sh "$self" ${own_dir:+-C} ${own_dir:+"$own_dir"} "$request"
		status=$?
		if [ $status = 137 ]; then
			refuse "it took more than $inspect_seconds seconds"
		fi
		return $status
		;;
	esac
	select_job "$name"
	is_number "$seen" || refuse "invalid request"
	if [ "$1" = apply ] && [ "$request" != start ] && [ ! -e "$job/log" ] && outcome=$(old_outcome "$id"); then
		echo "idle end $outcome"
		return
	fi
	case $1:$request in
	# Require the salt of the job, or a stolen key could turn off the timer of an approved job,
	# or run its rollback steps.
	apply:keep | apply:undo | apply:renew | apply:disarm) is_sender || refuse "the job $id has another sender" ;;
	esac
	case "$1 $request" in
	'apply start') start "$hash" ;;
	'apply status') ;;
	'apply intact')
		system
		intact
		return
		;;
	'apply renew')
		check_age
		true >"$job/renewed"
		return
		;;
	'apply disarm') disarm ;;
	'apply keep') keep ;;
	'apply undo') undo ;;
	*) refuse "invalid request" ;;
	esac
	report "$seen"
}

# Run the phase `stream` of a job's first step, which passes data between the server's connection and this host. The first 200 bytes
# have the job's name and salt. The gate has started a session, which a rollback ends.
stream() {
	local name
	read -r name hash <<-END
		$(dd bs=1 count=200 2>/dev/null)
	END
	select_job "$name"
	if [ ! -e "$job/salt" ] || ! is_sender; then
		refuse "the job $id has another sender"
	fi
	identify $$
	echo "$identity" >"$job/stream" || exit
	if [ -h "$job/verdict" ] || [ "$(last_event)" != applied ] || ! is_recent; then
		refuse "the job $id does not wait for data"
	fi
	self=$job/opsdeck-host kinds=$job/kinds
	select_step 1
	run_phase stream 0 3<&0
}

# permit HASH SECONDS HOST: an operator runs this with their own sudo. The gate never does.
permit() {
	local name line
	case $1 in
	*[!0-9a-f]*) refuse "invalid hash" ;;
	esac
	if [ ${#1} != 64 ]; then
		refuse "invalid hash"
	fi
	if ! is_number "$2" || [ "$2" -gt $permit_max_seconds ]; then
		refuse "a permit lasts for at most $permit_max_seconds seconds"
	fi
	read -r name <"$lib/name"
	# The server supplies the address, and could have sent the operator to another host.
	if [ "$3" != "$name" ]; then
		refuse "this host is enrolled as $name, not as $3"
	fi
	line="$(($(date +%s) + $2)) ${SUDO_USER:-$(id -un)}"
	if { echo "$line" >"$var/permits/$1"; } 2>/dev/null; then
		return
	fi
	# The disk may be full, and this job may be the one that fixes that.
	rm -f "$var/reserve"
	echo "$line" >"$var/permits/$1"
}

case $#:${1-} in
1:look | 1:apply) head -c $request_max_bytes | serve "$1" ;;
4:permit) permit "$2" "$3" "$4" ;;
1:boot) boot ;;
1:stream) stream ;;
1:list) serve_watch ;;
1:repositories) list_repositories ;;
1:inspect)
	. "$lib/inspect.sh"
	"$1"
	;;
2:work | 2:timer)
	select_job "$2"
	"$1"
	;;
*:phase | *:obeys | *:foresee | *:checkouts) "$@" ;;
*:view)
	shift
	serve_view "$@"
	;;
*) refuse "usage: opsdeck-host look | apply | permit HASH SECONDS HOST" ;;
esac
