#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# shellcheck disable=SC2086 # the commands in variables are split into words on purpose
# shellcheck disable=SC2154 # the caller sets $marker
# embed: verbatim
# Defines the functions that run the commands of checks, one after the other. A call of `run` is
# an entry. The output of each ends with a line that begins with $marker; see frame.c.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin LC_ALL=C TZ=UTC
export PATH LC_ALL TZ
set -f

# The words to put before a command to run it as root, or "none" if that is not possible.
as_root=none
# Not empty if timeout(1) has the right to kill every command.
can_kill=''
index=0 input='' offered_input='' processes='' timeout=unknown has_fuse=unknown

# mark TEXT: write a marker on both streams.
mark() {
	local uptime=''
	{ read -r uptime _ </proc/uptime; } 2>/dev/null
	printf '\n%s %s %s\n' "$marker" "$1" "$uptime"
	printf '\n%s %s\n' "$marker" "$1" >&2
}

# Set $timeout. BusyBox may lack that program, or its option -k.
find_timeout() {
	for timeout in 'timeout -k 2' timeout ''; do
		# Debian always has the timeout of coreutils, so save the cost of probing for it.
		if [ -e /etc/debian_version ] || $timeout 60 true 2>/dev/null; then
			break
		fi
	done
}

# end_entry TYPE VALUE
end_entry() {
	mark "$1 $index $2"
	index=$((index + 1))
}

# find_path PATH: set $path. A system without a merged /usr has /bin/cat instead of /usr/bin/cat.
find_path() {
	path=$1
	case $1 in
	/usr/bin/* | /usr/sbin/*)
		if [ ! -e "$1" ] && [ -e "${1#/usr}" ]; then
			path=${1#/usr}
		fi
		;;
	esac
}

# read_stat /proc/PID: set $tty and $started. A container fakes the uptime, but not the start times
# of processes.
read_stat() {
	local fields
	read -r fields <"$1/stat" || return
	set -- ${fields##*) }
	tty=${5-x} started=${20-x}
	# A process chooses its own name, and these values are used in arithmetic.
	case $tty$started in
	*[!0-9]*) return 1 ;;
	esac
}

# list_killed /proc/PID/status...: print those of the processes for which SIGKILL (bit 9) is pending.
# That holds for a command of the gate that outlasts its time, but not for a process of root that
# others have made to wait with the same arguments.
list_killed() {
	grep -lsE '^S(ig|hd)Pnd:.*[13579bdf]..$' "$@"
}

# Set $processes to the command lines of the processes that may hang, and a dot.
find_processes() {
	set +f
	if [ -n "$can_kill" ] && [ -z "$(list_killed /proc/[0-9]*/status)" ]; then
		processes=.
	else
		processes=$(
			${timeout:+$timeout 2} grep -as '' /proc/[0-9]*/cmdline 2>&1 | tr '\0' ' '
			echo .
		)
	fi
	set -f
}

# print_hung ACCOUNT SECONDS COMMAND: print the ID of a process of the account that runs the command
# without a terminal, and started more than SECONDS before this shell. Ignore processes older than a
# day, since the cause of their hang may be over.
print_hung() {
	local line process age now
	read_stat /proc/$$ || return
	now=$started
	printf %s "$processes" | grep -aF -e "$3" | while IFS= read -r line; do
		case $line in
		/proc/*[:\ ]"$3 ") process=${line%%/cmdline:*} ;;
		*) continue ;;
		esac
		# Accept only a numeric PID: any account can forge a line of this list in its
		# arguments, with a path to a file of its own.
		case ${process#/proc/} in
		*[!0-9]*) continue ;;
		esac
		if ! tr '\0' ' ' <"$process/cmdline" | grep -qF -e "$3" || ! read_stat "$process"; then
			continue
		fi
		if [ -n "$can_kill" ] && ! list_killed "$process/status" >/dev/null; then
			continue
		fi
		age=$(((now - started) / 100))
		if [ $((tty == 0 && age > $2 && age < 86400)) = 1 ] && grep -qw "^Uid:.$(id -u $1)" "$process/status"; then
			echo "${process#/proc/}"
			break
		fi
	done
}

# find_hung ACCOUNT SECONDS COMMAND: true if an earlier run still hangs; $hung is its process.
# timeout(1) cannot end a process that is stuck in the kernel, and such processes must not pile up.
find_hung() {
	if [ "$2" = 0 ]; then
		return 1
	fi
	if [ -z "$processes" ]; then
		find_processes
	fi
	case $processes in
	*"$3 "'
'*) hung=$(print_hung "$@" 2>/dev/null) ;;
	*) hung='' ;;
	esac
	[ -n "$hung" ]
}

# is_instant FILE: true for a short status file whose reading cannot block.
is_instant() {
	case $1 in
	/proc/loadavg | /proc/meminfo | /proc/stat | /proc/uptime) ;;
	/proc/pressure/cpu | /proc/pressure/memory | /proc/pressure/io) ;;
	/sys/fs/cgroup/cpu.pressure | /sys/fs/cgroup/memory.pressure | /sys/fs/cgroup/io.pressure) ;;
	/sys/devices/system/cpu/online | /run/systemd/container) ;;
	*) return 1 ;;
	esac
	# In a container, lxcfs may answer for the kernel, and that program can hang.
	if [ $has_fuse = unknown ]; then
		grep -qsE '^[^ ]* /(proc|sys)[^ ]* fuse[. ]' /proc/self/mounts
		has_fuse=$(($? != 1))
	fi
	[ $has_fuse = 0 ]
}

# read_here PROGRAM [ARGUMENT...]: do the work of cat or `head -n 1` for such a file, which saves two
# processes, and end the entry. Otherwise print nothing and fail, so that the program runs.
read_here() {
	local file line='' text=''
	case "$# ${1#/usr} ${2-} ${3-}" in
	'2 /bin/cat '*) file=$2 ;;
	'4 /bin/head -n 1') file=$4 ;;
	*) return 1 ;;
	esac
	is_instant "$file" || return
	if [ ! -e "$file" ]; then
		printf '%s: No such file or directory\n' "$file" >&2
		end_entry e 1
		return
	fi
	[ -f "$file" ] || return
	while IFS= read -r line; do
		text="$text$line
" line=''
		[ $# = 2 ] || break
	done 2>/dev/null <"$file"
	# Let the program say why a read fails.
	if [ -z "$text" ] || [ -n "$line" ]; then
		return 1
	fi
	printf %s "$text"
	end_entry e 0
}

# is_script PROGRAM OPTION: true for the script of a check. Its text can be long, and is costly to pass on.
is_script() {
	[ "$1 $2" = '/bin/sh -c' ] || [ "$1 $2" = '/usr/bin/perl -e' ]
}

# end_early PROGRAM [ARGUMENT...]: end the entry of `run` if the program must not or need not start. Otherwise fail.
end_early() {
	local hung barred
	if find_barred "$@"; then
		printf 'a "never" line of the boundary concerns %s: remove it, or turn this check off\n' "$barred" >&2
		end_entry e 126
	elif [ -z "$account" ] && read_here "$@"; then
		:
	elif find_hung "$account" "$seconds" "$*"; then
		end_entry h "$hung"
	else
		return 1
	fi
	return 0
}

# run root|check SECONDS PRESENT PROGRAM [ARGUMENT...]: run the program if the path PRESENT exists.
# "check" stands for our own account, and 0 seconds mean no time limit.
run() {
	local account='' prefix='' seconds="$2" path
	if [ "$1" = root ]; then
		account=root prefix=$as_root
	fi
	if [ "$timeout" = unknown ]; then
		find_timeout
	fi
	find_path "$3"
	shift 3
	if [ ! -e "$path" ]; then
		end_entry a -
		return
	fi
	find_path "$1"
	if [ "$account" = root ] && [ "$as_root" = none ]; then
		end_entry u -
	elif [ ! -e "$path" ] && [ -x "${path%/*}/" ]; then
		# Do not call sudo for a missing program: it would log a failed attempt.
		printf '%s: command not found\n' "$path" >&2
		end_entry e 127
	elif is_script "$1" "${2-}" || ! end_early "$@"; then
		shift
		if [ "$seconds" != 0 ] && [ -n "$timeout" ]; then
			prefix="$timeout $seconds $prefix"
		fi
		if [ -n "$input" ]; then
			printf %b "$input" | $prefix "$path" "$@"
		else
			$prefix "$path" "$@" </dev/null
		fi
		end_entry e $?
	fi
}

# run_with_input: like run, but pass the request's input to the command. Other entries get no input.
run_with_input() {
	local input="${offered_input# }"
	run "$@"
}
