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

@test "the details of services are asked for again after any change" {
	mkdir -p "$tmp"/run/systemd/{units,system} "$tmp/etc/systemd/system/multi-user.target.wants"
	echo '1.00 1.00' >"$tmp/uptime"
	answers ActiveState=active
	is "$(show_units)" ActiveState=active
	is "$(show_units)" ActiveState=active
	is "$(wc -l <"$tmp/started")" 1

	for directory in run/systemd{,/units,/system} etc/systemd/system{,/multi-user.target.wants}; do
		step="a change in /$directory"
		answers "ActiveState=active $directory"
		wait_for is_changed_after "$tmp/$directory" "$tmp/shown-services"
		is "$(show_units)" "ActiveState=active $directory"
	done

	step='a quarter of an hour later'
	answers 'ActiveState=active later'
	echo '901.00 1.00' >"$tmp/uptime"
	is "$(show_units)" 'ActiveState=active later'

	step='no answer is kept while a unit is not active'
	rm "$tmp/shown-services"
	for state in failed activating deactivating reloading inactive; do
		answers $'ActiveState=active\nActiveState='$state
		has "$(show_units)" "=$state"
	done

	step='or in the home of a person'
	answers ActiveState=active
	account=max show_units
	[ ! -e "$tmp/shown-services" ] || fail 'it is'
}

@test "only the services that timers start are shown" {
	answers $'Id=a.timer\nUnit=b.service\n\nId=c.timer\nUnit=d.target'
	has "$(script timers/show.sh)" $'Unit=d.target\n\nId='
	is "$(sed 's/.* -- //' "$tmp/started" | paste -s)" $'*.timer\tb.service'
}

@test "one reading of all mounts gives each container its own rights" {
	# process PID MOUNT...: the first process of a container. It has ended if it has no mounts.
	process()
	{
		mkdir -p "$tmp/proc/$1"
		printf 'Name:\tsh\nNSpid:\t%s\t1\nCapBnd:\tff\n' "$1" >"$tmp/proc/$1/status"
		printf '0::/docker/%012d%052d\n' "$1" 0 >"$tmp/proc/$1/cgroup"
		[ $# = 1 ] || printf '1 2 %s - type source rw\n' "${@:2}" >"$tmp/proc/$1/mountinfo"
	}
	install -D /dev/stdin "$tmp/proc/self/mountinfo" <<<'1 2 0:9 / /run rw - tmpfs tmpfs rw'
	process 1 '0:1 / /sys ro' '0:8 / /run rw' '0:9 /lock /lock rw'
	process 2 '0:1 / /sys rw,nosuid'
	process 3 '0:9 /docker.sock /socket ro'
	process 10 '0:1 / /sys rw' '0:9 / /host/run ro'
	process 11
	is "$(sed "s|^cd /proc|cd $tmp/proc|" "$src/checks/container-rights/rights.sh" | sh)" \
		"$(printf '%s\n' '1 000000000001 ff' '2 000000000002 ff sysfs' '3 000000000003 ff socket' '10 000000000010 ff sysfs socket')"
}
