# shellcheck shell=bash
# Every .bats file loads this, and calls start_case at the beginning of its setup. Each case then has
# the functions of program.sh and a home of its own. File descriptors 3 and 4 belong to bats.

self=${BATS_TEST_FILENAME##*/}
self=${self%.bats}
src=${OPSDECK_SRCDIR:-$(cd "${BASH_SOURCE[0]%/*}/../.." && pwd)}

# Test the program in the current directory, or else the newer of those in b/ and build/.
if [ -f opsdeck ]; then
	build=$PWD
elif [ "$src/b/opsdeck" -nt "$src/build/opsdeck" ]; then
	build=$src/b
else
	build=$src/build
fi

# shellcheck source=tests/tools/program.sh
. "$src/tests/tools/program.sh"

start_case()
{
	set -u
	shopt -s inherit_errexit
	exec </dev/null
	step=$BATS_TEST_DESCRIPTION
	make_home
	cd "$build" || exit

	# A case that hangs must not hold up the others. BATS_TEST_TIMEOUT would end only the shell's children.
	trap 'fail "still running at the time limit"' ALRM
	{ sleep "${CASE_SECONDS:-300}" && kill -ALRM $$ && kill_processes; } 2>/dev/null 3>&- &
	watchdog=$!
	disown # so that a plain `wait` ignores it
}

# kill_tree PID: kill a process and its descendants.
kill_tree()
{
	local child
	kill -STOP "$1" 2>/dev/null || return 0
	for child in $(pgrep -P "$1"); do kill_tree "$child"; done
	kill -KILL "$1"
}

teardown()
{
	local job
	trap - DEBUG # tracing is slow, and no longer needed
	set +u
	[ -n "$watchdog" ] || return 0
	# Background subshells hold the output of bats open, and kill_processes does not recognize them.
	for job in $(jobs -pr); do kill_tree "$job"; done
	kill -KILL "$watchdog"
	remove_home
} 2>/dev/null
