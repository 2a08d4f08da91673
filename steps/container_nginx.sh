#!/bin/sh
# Tests the configuration of an nginx in a container, for container.sh. A running nginx outlives an error in its files, and
# the loss of an upstream's name. It finds both only at its next start, when all of its sites go down.

# True if the container still has a file that was replaced on the host. A restart mounts the new one. Only the kernel knows
# where a file is mounted, since the image may have a link there.
# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
has_stale_file() {
	property 'range .Mounts}}{{println .Source}}{{end' | while read -r source; do
		[ ! -f "$source" ] || cut -d ' ' -f 5 "/proc/$1/mountinfo" | sed 's/\\/\\0/g' | while read -r point; do
			[ ! "$source" -ef "/proc/$1/root$(printf %b "$point")" ] || echo same
		done | grep -q same || echo stale
	done | grep -q stale
}

ids_of() {
	grep -s '^[UG]id:' "/proc/$1/status"
}

# Print the process ID of the container's nginx, unless a restart would give it other files.
#
# A process chooses its own title, and with that the program of the test, which gets the container's environment. So only the
# first process counts, or a child with the same IDs. Neither may have borrowed them from a set-user-ID or set-group-ID program.
nginx_master() (
	first=$(property .State.Pid) || exit 0
	case $(property 'range .Mounts}} {{.Destination}}{{end') in
	*' /etc/nginx/templates'*) exit 0 ;;
	esac
	! has_stale_file "$first" || exit 0
	set +f
	grep -lsx nginx /proc/[0-9]*/comm | while IFS=/ read -r _ _ pid _; do
		[ "$pid" = "$first" ] || grep -qsx "PPid:.$first" "/proc/$pid/status" || continue
		[ "$(ids_of "$pid")" = "$(ids_of "$first")" ] || continue
		if [ ! -u "/proc/$pid/exe" ] && [ ! -g "/proc/$pid/exe" ] && grep -qs '^nginx: master process' "/proc/$pid/cmdline"; then
			echo "$pid"
			break
		fi
	done
)

# id_inside PID Uid|Gid uid_map|gid_map: print the real ID of this process as its container numbers it.
id_inside() {
	awk -v key="$2:" '$1 == key { id = $2 } FILENAME ~ /map$/ && id >= $2 && id < $2 + $3 { print $1 + id - $2 }' "/proc/$1/status" "/proc/$1/$3"
}

# nginx_command PID: print the program of this process, and the options that choose its files.
nginx_command() {
	tr '\0' ' ' <"/proc/$1/cmdline" | awk '{ print $4; for (i = 5; i < NF; i++) if ($i ~ /^-[cpe]$/) print $i, $(i + 1); exit }'
}

# nginx may quote a secret, so only a file's name, a line number and the name of an upstream leave the host.
explain_nginx_error() {
	local line place upstream
	line=$(grep -m 1 '\[emerg\]' "$dir/nginx.failure") || true
	place=$(printf '%s\n' "$line" | sed -En 's|.* in (/[A-Za-z0-9_./-]{1,200}:[0-9]{1,6})$|\1|p')
	upstream=$(printf '%s\n' "$line" | sed -En 's/.*host not found in upstream "([A-Za-z0-9_.-]{1,64})(:[0-9]+)?" in .*/\1/p')
	if [ -z "$place" ]; then
		fact nginx-error how="$(how_to_read nginx.failure)"
	elif [ -n "$upstream" ]; then
		fact nginx-no-upstream place="$place" name="$upstream"
	else
		fact nginx-error-at place="$place" how="$(how_to_read nginx.failure)"
	fi
}

# The test runs as the account of the process that has named its program.
# shellcheck disable=SC2046 # a list of words
need_valid_nginx() {
	local pid uid gid
	pid=$(nginx_master)
	if [ -z "$pid" ] || ! uid=$(id_inside "$pid" Uid uid_map) || ! gid=$(id_inside "$pid" Gid gid_map) || [ -z "$uid" ] || [ -z "$gid" ]; then
		return 0
	fi
	# shellcheck disable=SC2154 # containers.sh sets $engine
	timeout 60 "$engine" exec -u "$uid:$gid" -- "$object" $(nginx_command "$pid") -t </dev/null 2>&1 | head -c 65536 >"$dir/nginx.failure"
	# A test that cannot run, or may not open what the running nginx has open, proves nothing. A restart may be what the container needs.
	if ! grep -q 'configuration file .* test failed' "$dir/nginx.failure" ||
		{ grep -q 'syntax is ok' "$dir/nginx.failure" && grep -Eq '\[emerg\].*\((1|13): ' "$dir/nginx.failure"; }; then
		rm "$dir/nginx.failure"
		return 0
	fi
	[ "$phase" != apply ] || true >"$dir/not-restarted"
	refuse nginx-rejects why="$(explain_nginx_error)"
}
