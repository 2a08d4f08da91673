#!/bin/sh
# embed: verbatim
# Checks a step, which is KIND VERB OBJECT [NAME=VALUE...], and runs its phases.

# Refuse a step unless the script for its type is installed, and each word matches its patterns.
check_step() (
	if [ $# -lt 3 ]; then
		refuse "a step needs a type, a verb and an object"
	fi
	for word; do
		# Refuse options, unprintable characters and backslashes. A path must have only one
		# spelling, or "..", "." and "//" would get around the patterns of the boundary.
		case /$word/ in
		/-* | *[!!-~]* | *\\* | */../* | */./* | /?*//* | ///*) refuse "a step has an invalid word" ;;
		esac
	done
	case $1 in
	# The name selects a file that root runs.
	*[!a-z]*) refuse "a step has an invalid type" ;;
	esac
	if [ ! -f "$lib/steps/$1" ]; then
		refuse "the step type $1 is not installed: enrol this host again"
	fi
	kind=$1 verb=$2 object=$3
	shift 3
	. "$lib/steps/$kind"
	set -- "verb $verb" "object $object" "$@"
	# Count the valid words instead of looking for invalid ones, so that a failure of grep refuses.
	if [ "$(printf '%s\n' "$@" | grep -Ecx -- "$types")" != $# ]; then
		refuse "the step type $kind does not take $(printf '%s\n' "$@" | grep -Evx -- "$types")"
	fi
)

# session_pids ID: print the processes of that session. Leave out zombies, which may never be reaped.
session_pids() (
	set +f
	grep -ls ") [^Z] [0-9]* [0-9]* $1 [^)]*\$" /proc/[0-9]*/stat | cut -d / -f 3
)

# await_session ID SIGNAL: send the signal, or 0 for none, until the session is empty. Give up after
# the grace period: a process that hangs in the kernel must not delay the end of a lock-out.
await_session() (
	read_clock
	end=$((now + grace_seconds * 100))
	while pids=$(session_pids "$1") && [ -n "$pids" ] && [ "$now" -lt $end ]; do
		kill "-$2" $pids 2>/dev/null
		nap 0.1
		read_clock
	done
)

# run_limited SECONDS COMMAND...: timeout(1) waits only for its own child. End the other processes
# too, or they could overwrite what the rollback restores.
run_limited() (
	setsid timeout -k $grace_seconds "$@" &
	session=$!
	wait $session 2>/dev/null
	status=$?
	case $status in
	# GNU timeout has sent TERM to the process group. A second one could interrupt a cleanup.
	124) ;;
	# BusyBox has signalled only one process.
	137 | 143) kill -TERM $(session_pids $session) 2>/dev/null ;;
	*) exit $status ;;
	esac
	await_session $session 0
	await_session $session KILL
	exit $status
)

# run_phase PHASE SECONDS: run a phase of the step $words. Its script is in $kinds, and may keep
# files in $dir. The phase needs a process of its own, since a shell ignores `set -e` below `if` and
# `||`. 0 seconds mean no limit and no signal: dpkg, for example, must never be killed halfway.
run_phase() {
	local limit=''
	if [ "$2" != 0 ]; then
		limit="run_limited $2"
	fi
	# The phase inherits no variables, and cannot read the rest of the request.
	$limit env -i HOME="${HOME:-/}" kinds="$kinds" dir="$dir" state="$state" earlier="$earlier" new_directories="${new_directories-}" \
		PATH="$PATH" /bin/sh "$self" ${own_dir:+-C} ${own_dir:+"$own_dir"} phase "$1" $words </dev/null 8<&-
}

# phase PHASE KIND VERB OBJECT [NAME=VALUE...]
phase() {
	local param phase_words="$*"
	phase=$1 kind=$2 verb=$3 object=$4
	shift 4
	. "$kinds/$kind"
	for param; do
		# check_step has validated the name. The value is expanded, but never parsed as code.
		eval "p_${param%%=*}=\${param#*=}"
	done
	umask 022
	set -e
	do_shared
	"do_$phase"
}
