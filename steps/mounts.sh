#!/bin/sh
# Which containers a boundary line with the object * may start, for dependents.sh and container.sh.
#
# The engine follows the links in a mount's path at each start, as root. So whoever can put a link there gets any
# of the host's files, and the apply key must not be able to choose that moment.

# note_shared test -x DIRECTORY/: is_trusted calls this for each directory on its way. Set $shared if it is in $writable.
# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
note_shared() {
	local source IFS="$newline"
	for source in $writable; do
		if [ "$3" -ef "$source" ]; then
			shared=${shared:-$source}
		fi
	done
}

# has_fixed_path PATH: true if no ordinary account can make it lead elsewhere. What it leads to can belong to anybody.
# shellcheck disable=SC2034 # is_trusted sets the variables
has_fixed_path() {
	local admin_groups untrusted unresolved remedy
	read_admin_groups
	is_trusted / "$admin_groups" || return
	remedy=''
	[ "$1" = /proc ] || is_trusted "$1" "$admin_groups" note_shared || { [ -n "$remedy" ] && [ -z "${unresolved#/}" ]; }
}

# mount_risk CONTAINER: print a fact unless it is certain that nobody else can redirect its mounts.
mount_risk() {
	local writable paths path shared=''
	if ! writable=$(writable_sources) || ! paths=$(sources "$engine" true "$1" &&
		"$engine" container inspect -f '{{range .HostConfig.Devices}}{{println .PathOnHost}}{{end}}' -- "$1"); then
		fact mounts-unlisted container="$1"
		return
	fi 2>/dev/null
	printf '%s\n' "$paths" | while IFS= read -r path; do
		if [ -z "$path" ]; then
			continue
		elif ! has_fixed_path "$path"; then
			fact mount-of-account container="$1" path="$path"
		elif [ -n "$shared" ]; then
			fact mount-of-container container="$1" path="$path" shared="$shared"
		elif [ ! -e "$path" ]; then
			fact mount-missing container="$1" path="$path"
		else
			continue
		fi
		break
	done
}

# is_named VERB CONTAINER [PARAM...]: true if a line with another object than * allows this step.
is_named() {
	needs_name=yes is_inside container "$@"
}

# start_risk VERB CONTAINER [PARAM...]: print a fact if only the object * allows this step, and does not cover the container.
start_risk() {
	! is_named "$@" || return 0
	# A command that somebody once ran in the foreground, such as a restore, must not run again. Podman does not record that.
	case $engine\ $("$engine" container inspect -f \
		'{{.State.Running}} {{.Config.AttachStdout}} {{or .HostConfig.RestartPolicy.Name "no"}} {{index .Config.Labels "com.docker.compose.oneoff"}}' -- "$2") in
	*' False') mount_risk "$2" ;;
	*' false true no'* | 'podman false false no'* | *' True') fact one-off container="$2" ;;
	*) mount_risk "$2" ;;
	esac
}

# need_fixed_mounts VERB CONTAINER [PARAM...]: call this right before each start, since a rollback can come a day later.
need_fixed_mounts() {
	local why
	if ! had_permit "${dir%/*}" && ! is_named "$@"; then
		why=$(mount_risk "$2")
		[ -z "$why" ] || refuse start-needs-permit why="$why"
	fi
}
