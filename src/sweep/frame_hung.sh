#!/bin/sh
# Defines hung. Follows frame.sh if a command has a time limit.
# timeout(1) cannot end a process that is stuck in the kernel, nor one of root that ignores SIGTERM.
# shellcheck disable=SC2086 # $t and the fields of stat are split into words

h_all=$(${t:+$t 2} grep -as '' /proc/[0-9]*/cmdline 2>&1 | tr '\0' ' '; echo .)

# born /proc/PID: set $h_tty and $h_at, the start time. It comes from stat, because containers fake
# the uptime.
born() {
	read -r z <"$1/stat" && set -- ${z##*) } && h_tty=$5 h_at=${20} &&
		case $h_tty$h_at in *[!0-9]*) false ;; esac
}

# hung SECONDS COMMAND [UID]: set $h to a process whose command line ends with COMMAND, that has no
# terminal, and that is more than SECONDS older than this script. After a day it no longer counts,
# since it may outlast its cause.
hung() {
	case $h_all in *"$2 "'
'*) ;; *) return 1 ;; esac
	born /proc/$$ && h_now=$h_at &&
		h=$(printf %s "$h_all" | grep -aF -e "$2" | while IFS= read -r z; do
			case $z in /proc/*[:\ ]"$2 ") h=${z%%/cmdline:*} ;; *) continue ;; esac
			born "$h" && z=$(((h_now - h_at) / 100)) &&
				[ $((h_tty == 0 && z > $1 && z < 86400)) = 1 ] &&
				grep -qw "^Uid:.${3:-$(id -u)}" "$h/status" && echo "${h#/proc/}" && break
		done) && [ "$h" ]
} 2>/dev/null
