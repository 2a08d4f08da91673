#!/bin/sh
# What the containers of this host can write to, under any of its names; for mounts.sh and checkouts.sh.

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

# writable_sources [LISTER]: print what any container can write to, or fail if that is not known. A stopped one counts, since it
# may have left a link. `LISTER ENGINE` prints the containers that count.
# shellcheck disable=SC2086,SC2046,SC2120 # lists of words; only some callers choose
writable_sources() {
	local program all writable read_only
	for program in docker podman; do
		if command -v $program >/dev/null; then
			all=$("${1:-all_containers}" $program) && writable=$(sources $program .RW $all) || return
			read_only=$(sources $program 'not .RW' $(shallow_containers $program $all)) || return
			{ printf '%s\n' "$writable" && printf '%s\n' "$read_only" | mount_points_below; } | with_aliases
		fi
	done
}

all_containers() {
	"$1" ps -aq --no-trunc
}
