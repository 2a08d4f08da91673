#!/bin/sh
# Which containers a boundary line with the object * may start, for dependents.sh and container.sh.
#
# The engine follows the links in a mount's path at each start, as root. So whoever can put a link there gets any
# of the host's files, and the apply key must not be able to choose that moment.

# volume_devices ENGINE VOLUME...: print the paths on this host from which these volumes are mounted.
volume_devices() {
	local program="$1" found
	shift
	[ $# != 0 ] || return 0
	found=$("$program" volume inspect -f '{{with .Options}}{{index . "type"}} {{index . "device"}}{{end}}' -- "$@") || return
	printf '%s\n' "$found" | sed -E '/^(nfs4?|cifs|tmpfs) /d; s/^[^ ]* //; /^<no value>$/d'
}

# sources ENGINE CONDITION CONTAINER...: print the paths of their mounts for which this template is true.
# shellcheck disable=SC2086 # a list of words
sources() {
	local program="$1" each="{{range .Mounts}}{{if $2}}" volumes
	shift 2
	[ $# != 0 ] || return 0
	"$program" container inspect -f "$each{{println .Source}}{{end}}{{end}}" -- "$@" || return
	volumes=$("$program" container inspect -f "$each{{if eq .Type \"volume\"}}{{println .Name}}{{end}}{{end}}{{end}}" -- "$@") || return
	volume_devices "$program" $volumes
}

# Print the mount points below the paths on standard input.
mount_points_below() {
	printf '%b\n' "$(awk 'FILENAME == "-" { if (/./) { sub(/\/$/, ""); gsub(/ /, "\\040"); above[$0 "/"] } next }
		{ for (path in above) if (index($2, path) == 1 && $2 != "/") print $2 }' - /proc/mounts)"
}

# Print the paths on standard input, and the mount points that show a part of one, such as those of bind mounts.
with_aliases() {
	printf '%b\n' "$(grep . | sort -u | tr '\n' '\0' | xargs -0r realpath 2>/dev/null | awk '
		function within(path, top) { return index(path "/", top "/") == 1 }
		FILENAME != "-" { device[++n] = $3; root[n] = $4 == "/" ? "" : $4; point[n] = $5 == "/" ? "" : $5; next }
		{
			gsub(/ /, "\\040"); print; sub(/\/$/, "")
			for (i = 1; i <= n; i++)
				if (within(point[i], $0) || within($0, point[i]))
					for (k = 1; k <= n; k++)
						if (device[k] == device[i] && within(root[k], root[i] substr($0, length(point[i]) + 1)))
							print point[k] "/"
		}' /proc/self/mountinfo - | sort -u)"
}

# shallow_containers ENGINE CONTAINER...: print those in whose read-only mounts other file systems may be writable. Only Docker 25
# on Linux 5.12 prevents that, and not for a container that an older client has made.
shallow_containers() (
	program=$1
	shift
	if [ "$program" = docker ] && [ "$(docker version -f '{{.Server.Version}}' | cut -d . -f 1)" -ge 25 ] &&
		uname -r | awk -F . '{ exit $1 * 1000 + $2 < 5012 }' && cd "$(docker info -f '{{.DockerRootDir}}')/containers"; then
		find . -maxdepth 2 -name config.v2.json -exec grep -lF '"ReadOnlyNonRecursive":true' {} + | cut -d / -f 2
	else
		echo "$@"
	fi
)

# Print what any container can write to. A stopped one counts, since it may have left a link.
# shellcheck disable=SC2086,SC2046 # lists of words
writable_sources() {
	local program all writable read_only
	for program in docker podman; do
		if command -v $program >/dev/null; then
			all=$($program ps -aq) && writable=$(sources $program .RW $all) || return
			read_only=$(sources $program 'not .RW' $(shallow_containers $program $all)) || return
			{ printf '%s\n' "$writable" && printf '%s\n' "$read_only" | mount_points_below; } | with_aliases
		fi
	done
}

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
