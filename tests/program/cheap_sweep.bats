#!/usr/bin/env bats
# Where a sweep saves work on a host, it still gives the answer that the costly way would.

load ../tools/case.sh

# entry PROGRAM [ARGUMENT...]: run a command as the gate does. $tmp/started lists the programs that were started.
entry()
{
	# shellcheck disable=SC2016 # code for the other shell
	lib=$tmp marker=m sh -c '. "$0/entries.sh"; . "$0/never.sh"; timeout=$lib/timeout has_fuse=$1; shift
		run check 10 / "$@"' "$src/src/host" "${has_fuse-0}" "$@"
}

# script CHECK/FILE: run it with the stand-in for systemctl, and with systemd's directories below $tmp.
script() { sed -E "s#/usr/bin/(systemctl)|/((run|etc)/systemd)|/proc/(uptime)#$tmp/\1\2\4#g" "$src/checks/$1" | sh; }

# is_changed_after DIRECTORY FILE: change it. The clock of a file system moves in steps.
is_changed_after() { touch "$1" && [ "$1" -nt "$2" ]; }

show_units() { USER=${account-opsdeck-check} script units/show.sh; }

# answers TEXT: what systemctl prints from now on.
answers() { echo "$1" >"$tmp/answer"; }

setup()
{
	start_case
	install /dev/stdin "$tmp/timeout" <<-END
		#!/bin/sh
		echo "\$2" >>$tmp/started
		exec timeout "\$@"
	END
	install /dev/stdin "$tmp/systemctl" <<-END
		#!/bin/sh
		echo "\$*" >>$tmp/started
		cat $tmp/answer
	END
	: >"$tmp/started"
}

@test "a status file of the kernel is read without a program" {
	online=/sys/devices/system/cpu/online
	has "$(entry /usr/bin/cat $online)" "$(cat $online)"$'\n\nm e 0 0 '
	is "$(entry /usr/bin/cat /proc/meminfo | grep kB | cut -d : -f 1)" "$(grep kB /proc/meminfo | cut -d : -f 1)"
	is "$(entry /usr/bin/head -n 1 /proc/stat | cut -d ' ' -f 1 | xargs)" 'cpu m'
	is "$(cat "$tmp/started")" ''

	step='any other read has a time limit'
	entry /usr/bin/cat /etc/passwd
	entry /usr/bin/cat /proc/uptime /proc/loadavg
	entry /usr/bin/head -n 2 /proc/stat
	has_fuse=1 entry /usr/bin/cat /proc/meminfo
	is "$(sed -n 's|.*/||p' "$tmp/started" | xargs)" 'cat cat head cat'
}
