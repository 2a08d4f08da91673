#!/bin/sh
# Finds, stops and starts the units and containers that use $path, for backup.sh. Each such consumer
# is a line "systemctl UNIT", "docker CONTAINER" or "podman CONTAINER".

# ---- processes

# processes_with ENTRY...: print the IDs of the processes in which these entries of /proc/PID lead to
# the path or below it, even if that was deleted. In a container, the same name means another file.
processes_with() {
	local pattern entry pid
	pattern=$(printf %s "$path" | sed 's/[][*?\\]/\\&/g')
	for entry; do
		set +f
		find /proc/[0-9]*/"$entry" -maxdepth 1 \
			\( -lname "$pattern" -o -lname "$pattern (deleted)" -o -lname "$pattern/*" \) 2>/dev/null || true
	done | cut -d / -f 3 | sort -un | while read -r pid; do
		# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
		if [ "/proc/$pid/root" -ef / ]; then
			echo "$pid"
		fi
	done
}

# ---- units

has_systemd() {
	[ -d /run/systemd/system ]
}

# unit_of PID: print the system service that the process belongs to, or nothing.
unit_of() {
	sed -En 's,^[0-9]+:(name=systemd)?:/system[.]slice/([^/]+[.]slice/)*([^/]+[.]service)(/.*)?$,\3,p' \
		"/proc/$1/cgroup" 2>/dev/null | head -n 1
}

# Print the services for which systemd mounts or requires the path, or a part of it. This also finds
# a service that has crashed, such as Debian's PostgreSQL.
units_with_mounts() {
	systemctl show -p Id,BindPaths,BindReadOnlyPaths,ReadWritePaths,RequiresMountsFor,StateDirectory '*.service' |
		path=$path/ awk -v RS= -F '\n' '{
			found = 0
			for (i = 1; i <= NF; i++) {
				if ($i ~ /^Id=/)
					unit = substr($i, 4)
				base = $i ~ /^StateDirectory=/ ? "/var/lib/" : ""
				for (n = split(substr($i, index($i, "=") + 1), mounts, " "); n > 0; n--) {
					gsub(/^[-+]+|:.*/, "", mounts[n])
					if (index(base mounts[n] "/", ENVIRON["path"]) == 1)
						found = 1
				}
			}
			if (found)
				print unit
		}'
}

# may_stop UNIT: true if it can be stopped although the step does not name it. Some services only run
# the programs of others. A job, such as a backup, is "activating", and a transient unit would be gone.
may_stop() {
	if names_access "$1" || among 'cron* anacron.* atd.* docker.* containerd.* podman* opsdeck* systemd-* *getty*' "$1"; then
		return 1
	fi
	case $(systemctl show -p ActiveState,SubState,Transient,Type -- "$1" | sort | xargs) in
	*Transient=yes*) return 1 ;;
	ActiveState=active\ *) ;;
	*Type=oneshot) return 1 ;;
	# Bad data is a likely reason why a daemon has failed.
	ActiveState=failed* | *SubState=auto-restart*) ;;
	*) return 1 ;;
	esac
}

# with_dependents UNIT...: print them, and the active units that would stop with them or start them again.
with_dependents() {
	local seen='' unit
	while [ $# != 0 ]; do
		if ! echo "$seen" | grep -qxF -- "$1"; then
			seen=$seen$1$newline
			for unit in $(systemctl show --value -p RequiredBy,BoundBy,ConsistsOf,TriggeredBy -- "$1"); do
				if systemctl -q is-active -- "$unit"; then
					set -- "$@" "$unit"
				fi
			done
		fi
		shift
	done
	printf %s "$seen"
}

using_units() {
	local pid unit
	{
		units_with_mounts
		for pid in $(processes_with cwd exe fd map_files); do
			unit_of "$pid"
		done
	} | sort -u | while read -r unit; do
		if may_stop "$unit"; then
			echo "$unit"
		fi
	done
}

# ---- containers

engines() {
	if has_docker; then
		echo docker
	fi
	if command -v podman >/dev/null; then
		echo podman
	fi
}

# engine_mounts ENGINE false|true: ask one engine for container_mounts.
engine_mounts() {
	local ids
	ids=$("$1" ps -q --all="$2") || return
	# shellcheck disable=SC2016 # a template of the engine
	echo "$ids" | xargs -r "$1" container inspect -f \
		'{{$c := .}}{{range .Mounts}}{{$c.Name}} {{$c.HostConfig.AutoRemove}} {{println .Source}}{{end}}'
}

# container_mounts false|true: print "ENGINE CONTAINER AUTO_REMOVE SOURCE" for the mounts of the running
# containers, or with "true" of all. Fail if an engine does not answer.
container_mounts() {
	local engine mounts
	for engine in $(engines); do
		# A container can vanish between the two commands.
		if mounts=$(engine_mounts "$engine" "$1" || engine_mounts "$engine" "$1"); then
			printf '%s\n' "$mounts" | sed -n "s|^/*\([^ ]* [a-z]* /\)|$engine \1|p"
		elif [ "$engine" != docker ] || command -v dockerd >/dev/null; then
			return 1
		fi
	done 2>/dev/null
}

# mounts_of_path false|true: print those lines of container_mounts that concern the path. A container that
# mounts most of the system, as for monitoring, does not count.
mounts_of_path() {
	local engine container auto_remove source
	container_mounts "$1" | while read -r engine container auto_remove source; do
		if among '/ /var /var/lib /var/lib/docker /var/lib/docker/volumes' "$source"; then
			continue
		fi
		source=$(readlink -f "$source" || echo "$source")
		if is_within "$source" "$path" || is_within "$path" "$source"; then
			one_line "$engine $container $auto_remove $source"
		fi
	done
}

# using_containers true|false: print those that run and mount the path, and that are (or are not) removed when they stop.
using_containers() {
	mounts_of_path false | awk -v auto_remove="$1" '$3 == auto_remove { print $1, $2 }'
}

# ---- consumers

# named_consumer NAME: print the consumer for an entry of the param `stop`.
named_consumer() {
	local engine
	if among '*.service *.socket *.timer *.path' "$1" && [ "$(systemctl show --value -p LoadState -- "$1")" = loaded ]; then
		echo "systemctl $(systemctl show --value -p Id -- "$1")"
		return
	fi
	for engine in $(engines); do
		if [ "$("$engine" container inspect -f '{{.HostConfig.AutoRemove}}' -- "$1" 2>/dev/null)" = false ]; then
			echo "$engine $1"
			return
		fi
	done
	refuse not-startable name="$1"
}

named_consumers() {
	local entry
	for entry in $(echo "$p_stop" | tr , ' '); do
		named_consumer "$entry"
	done
}

find_consumers() {
	local named
	named=$(named_consumers) || exit
	{
		echo "$named"
		using_containers false
		if has_systemd; then
			# shellcheck disable=SC2046 # a list of words
			with_dependents $(using_units) $(echo "$named" | sed -n 's/^systemctl //p') | sed 's/^/systemctl /'
		fi
	} | sed '/^$/d' | sort -u
}

# other_users 'UNIT...': print on one line what has the data open and cannot be stopped, except for the
# processes of these units.
other_users() {
	local pid unit
	{
		using_containers true | sort -u | cut -d ' ' -f 2- | facts used-by-container container
		for pid in $(processes_with fd); do
			unit=$(unit_of "$pid")
			if among "$1" "${unit:-none}"; then
				continue
			elif [ -n "$unit" ]; then
				fact used-by-unit pid="$pid" unit="$unit"
			else
				fact used-by-process pid="$pid"
			fi
		done
	} | head -n 5 | paste -sd ,
}

# Print on one line the accounts that have a terminal with its working directory in the data.
left_behind() {
	local pid
	for pid in $(processes_with cwd); do
		if among '/dev/pts/* /dev/tty*' "$(readlink "/proc/$pid/fd/0")"; then
			stat -c %U "/proc/$pid" 2>/dev/null || true
		fi
	done | sort -u | head -n 5 | paste -sd , | sed 's/,/, /g'
}

# Copy those consumers from standard input that are running.
only_running() {
	local tool consumer
	while read -r tool consumer; do
		if [ "$tool" = systemctl ]; then
			among 'active activating reloading' "$(systemctl is-active -- "$consumer")" || continue
		else
			[ "$("$tool" container inspect -f '{{.State.Running}}' -- "$consumer")" = true ] || continue
		fi
		echo "$tool $consumer"
	done
}

# Copy the consumers from standard input, except those that somebody has stopped since the change. A container
# with such a policy would have been restarted after a crash.
without_stopped_by_hand() {
	local tool consumer
	while read -r tool consumer; do
		if [ "$tool" = systemctl ]; then
			! stays_stopped "$consumer" || continue
		elif "$tool" container inspect -f '{{.HostConfig.RestartPolicy.Name}} {{.State.Status}}' -- "$consumer" 2>/dev/null |
			grep -Eqx '(always|unless-stopped) exited'; then
			continue
		fi
		echo "$tool $consumer"
	done
}

# control stop|start FILE: do that with the consumers in the file, and go on after a failure. Units come
# first, since they may manage the containers. These get a second try, as one may need another.
control() {
	local tool names failed=''
	for tool in systemctl docker podman; do
		names=$(sed -n "s/^$tool //p" "$2" | paste -sd ' ')
		[ -n "$names" ] || continue
		if [ "$tool $1" = 'systemctl start' ]; then
			# A unit that has failed too often would not start.
			echo "$names" | xargs systemctl reset-failed -- 2>/dev/null || true
		fi
		# shellcheck disable=SC2086 # a list of words
		if ! timeout 900 "$tool" "$1" -- $names; then
			if [ "$tool" = systemctl ] || ! timeout 900 "$tool" "$1" -- $names; then
				failed="$failed $names"
			fi
		fi >>"$dir/control" 2>&1
	done
	[ -z "$failed" ] || refuse cannot-control verb="$1" names="${failed# }" how="$(how_to_read control)"
}

# await_consumers FILE: refuse unless they keep running for a few seconds.
await_consumers() {
	# shellcheck disable=SC2034 # for stay_up
	local engine names unit p_stays=3s
	for engine in docker podman; do
		names=$(sed -n "s/^$engine //p" "$1")
		if [ -n "$names" ]; then
			# shellcheck disable=SC2086 # a list of words
			stay_up $names
		fi
	done
	names=$(sed -n 's/^systemctl //p' "$1")
	[ -z "$names" ] || sleep "${p_stays%s}"
	for unit in $names; do
		! among 'failed activating' "$(systemctl is-active -- "$unit")" || refuse consumer-fails unit="$unit"
	done
}
