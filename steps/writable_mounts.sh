#!/bin/sh
# What the containers of this host can write to, under any of its names; for mounts.sh and checkouts.sh.

# inspect_all ENGINE container|volume TEMPLATE NAME...: those of `docker run --rm` may be gone since they were listed.
inspect_all() {
	local program="$1" type="$2" template="$3" errors
	shift 3
	[ $# != 0 ] || return 0
	{ errors=$("$program" "$type" inspect -f "$template" -- "$@" 2>&1 >&3); } 3>&1 ||
		! printf '%s\n' "$errors" | grep -Eivq "no such ($type|object)"
}

# volume_devices ENGINE VOLUME...: print the paths on this host from which these volumes are mounted.
volume_devices() {
	local program="$1" found
	shift
	found=$(inspect_all "$program" volume '{{with .Options}}{{index . "type"}} {{index . "device"}}{{end}}' "$@") || return
	printf '%s\n' "$found" | sed -E '/^(nfs4?|cifs|tmpfs) /d; s/^[^ ]* //; /^<no value>$/d'
}

# sources ENGINE CONDITION CONTAINER...: print the paths of their mounts for which this template is true.
# shellcheck disable=SC2086 # a list of words
sources() {
	local program="$1" each="{{range .Mounts}}{{if $2}}" volumes
	shift 2
	inspect_all "$program" container "$each{{println .Source}}{{end}}{{end}}" "$@" || return
	volumes=$(inspect_all "$program" container "$each{{if eq .Type \"volume\"}}{{println .Name}}{{end}}{{end}}{{end}}" "$@") || return
	volume_devices "$program" $volumes
}

# with_mount_table PROGRAM: let awk read the table of mounts, and then the paths on standard input, in the table's spelling.
with_mount_table() {
	sed 's/\\/\\134/g; s/ /\\040/g; s/\t/\\011/g' | awk "$1" /proc/self/mountinfo - | sed 's/\\040/ /g; s/\\011/\t/g; s/\\134/\\/g' | sort -u
}

# Print the mount points below the paths on standard input.
# shellcheck disable=SC2016 # code for awk
mount_points_below() {
	with_mount_table 'FILENAME != "-" { if ($5 != "/") points[$5]; next }
		/./ { sub(/\/$/, ""); for (point in points) if (index(point, $0 "/") == 1) print point }'
}

# Print the paths on standard input, and the mount points that show a part of one, such as those of bind mounts.
# shellcheck disable=SC2016 # code for awk
with_aliases() {
	grep . | sort -u | tr '\n' '\0' | xargs -0r realpath 2>/dev/null | with_mount_table '
		function within(path, top) { return index(path "/", top "/") == 1 }
		FILENAME != "-" { device[++n] = $3; root[n] = $4 == "/" ? "" : $4; point[n] = $5 == "/" ? "" : $5; next }
		{
			print; sub(/\/$/, "")
			for (i = 1; i <= n; i++)
				if (within(point[i], $0) || within($0, point[i]))
					for (k = 1; k <= n; k++)
						if (device[k] == device[i] && within(root[k], root[i] substr($0, length(point[i]) + 1)))
							print point[k] "/"
		}'
}

# shallow_containers ENGINE CONTAINER...: print those in whose read-only mounts other file systems may be writable. Only Docker 25
# on Linux 5.12 prevents that, and not for a container that an older client has made.
shallow_containers() (
	program=$1
	shift
	if [ "$program" = docker ] && [ "$(docker version -f '{{.Server.Version}}' | cut -d . -f 1)" -ge 25 ] &&
		uname -r | awk -F . '{ exit $1 * 1000 + $2 < 5012 }' && cd "$(docker info -f '{{.DockerRootDir}}')/containers"; then
		find . -maxdepth 2 -name config.v2.json -exec grep -lF '"ReadOnlyNonRecursive":true' {} + | cut -d / -f 2 | grep -xF -e "$(printf '%s\n' "$@")" || true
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
