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
script() { diverted "$src/checks/$1" | sh; }
diverted() { sed -E "s#/usr/bin/(systemctl)|/((run|etc|lib)/systemd)|/proc/(uptime)|/usr/local/lib/opsdeck/#$tmp/\1\2\4#g" "$1"; }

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
	diverted "$src/src/host/kept.sh" >"$tmp/kept.sh"
	mkdir -p "$tmp"/run/systemd/{units,system} "$tmp/etc/systemd/system/multi-user.target.wants" "$tmp/lib/systemd/system"
	echo '1.00 1.00' >"$tmp/uptime"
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
	answers ActiveState=active
	is "$(show_units)" ActiveState=active
	is "$(show_units)" ActiveState=active
	is "$(grep -c ^show "$tmp/started")" 1

	step='a job has come and gone'
	wait_for is_changed_after "$tmp/run/systemd/units" "$tmp/shown-services"
	is "$(show_units)" ActiveState=active
	is "$(grep -c ^show "$tmp/started")" 1

	step='a service has started again'
	ln -s 0123 "$tmp/run/systemd/units/invocation:a.service"
	wait_for is_changed_after "$tmp/run/systemd/units" "$tmp/shown-services"
	show_units
	is "$(grep -c ^show "$tmp/started")" 2

	for directory in run/systemd{,/units,/system} etc/systemd/system{,/multi-user.target.wants} lib/systemd/system; do
		step="a change in /$directory"
		answers "ActiveState=active $directory"
		wait_for is_changed_after "$tmp/$directory" "$tmp/shown-services"
		is "$(show_units)" "ActiveState=active $directory"
		# That holds even if the states and starts are the same.
		: >"$tmp/started"
		wait_for is_changed_after "$tmp/$directory" "$tmp/shown-services"
		show_units
		[ "$directory" = run/systemd/units ] || has "$(cat "$tmp/started")" show
	done

	step='a quarter of an hour later'
	answers 'ActiveState=active later'
	echo '901.00 1.00' >"$tmp/uptime"
	is "$(show_units)" 'ActiveState=active later'

	step='a unit is masked'
	ln -s /dev/null "$tmp/etc/systemd/system/a.service"
	wait_for is_changed_after "$tmp/etc/systemd/system" "$tmp/shown-services"
	is "$(show_units)" $'ActiveState=active later\n\nMasked=a.service'

	step='no answer is kept while a unit is not active'
	rm "$tmp"/shown-*
	for state in failed activating deactivating reloading inactive; do
		answers $'ActiveState=active\nActiveState='$state
		has "$(show_units)" "=$state"
	done

	step='or in the home of a person'
	answers ActiveState=active
	account=max show_units
	[ ! -e "$tmp/shown-services" ] || fail 'it is'
}

@test "one list has the services, all failed units and the rescue mode" {
	answers "$(printf '%s\n' 'a.service loaded inactive dead A' 'b.mount loaded failed failed B' 'c.mount loaded active mounted C' \
		'rescue.target loaded inactive dead Rescue Mode' 'emergency.target loaded inactive dead start Emergency Mode')"
	is "$(script units/list.sh | cut -d ' ' -f 1 | xargs)" 'a.service b.mount emergency.target'
	answers 'rescue.target loaded active active Rescue Mode'
	is "$(script units/list.sh)" 'rescue.target loaded active active -'
}

@test "the backup tools of timers are looked up again after any change" {
	# shellcheck disable=SC2016 # code for the other shell
	printf '#!/bin/sh\necho "backup=$(cat %s/tool)"\n' "$tmp" | install /dev/stdin "$tmp/opsdeck-jobs"
	# shown_tool TOOL: what is shown while the service runs this tool.
	shown_tool() { echo "$1" >"$tmp/tool" && USER=opsdeck-check script timers/show.sh | sed -n 's/^backup=//p'; }
	answers $'Unit=a.service\nInactiveExitTimestamp=1'
	is "$(shown_tool first)" first
	is "$(shown_tool unasked)" first
	answers $'Unit=a.service\nInactiveExitTimestamp=2'
	is "$(shown_tool restarted)" restarted
	answers $'Unit=a.service\nInactiveExitTimestamp=2\n\nUnit=b.service'
	is "$(shown_tool added)" added
	wait_for is_changed_after "$tmp/run/systemd" "$tmp/timer-backups"
	is "$(shown_tool reloaded)" reloaded
	echo '3601.00 1.00' >"$tmp/uptime"
	is "$(shown_tool later)" later
}

@test "the script of services compiles as a whole, and runs in parts" {
	cd "$src/checks/services"
	read -ra files < <(sed -n '/^  host:/,/argv:/p' check.yml | grep -o '[a-z_]*[.]pl' | xargs)
	is "${files[0]}" on_demand.pl
	# A function that is compiled late would see the second of two variables with the same name.
	lacks "$(cat "${files[@]:1}" | perl -wc 2>&1 || echo masks)" masks
	# No function is left in the main code.
	# shellcheck disable=SC2016 # Perl
	is "$(sed 's/^eval $main_code/print $main_code; exit; &/' "${files[@]}" >"$tmp/main" && perl "$tmp/main" | grep -c '^sub ')" 0

	step='as the gate starts it'
	: >"$tmp/listeners"
	OPSDECK_LISTENERS=$tmp/listeners perl -e "$(cat "${files[@]}" - <<<'print join " ", "loaded:", keys %INC;')" </dev/null >"$tmp/said"
	is "$(cat "$tmp/said")" 'loaded: strict.pm'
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

@test "paths that share a directory or a run of find are each described in full" {
	mkdir -p "$tmp"/w/{a,b,c,flood,real}
	ln -s real "$tmp/w/link"
	for file in a/x b/x b/y c/x real/x real/y flood/{1..9}; do install -m 0644 /dev/null "$tmp/w/$file"; done
	said=$({
		cat "$src"/src/host/{no_links,watch_alone,watch}.sh
		printf 'entries_max=3 roots_at_once=2; watch_arguments'
		printf " '%s'" "$tmp"/w/{flood,'*/x',b/y,link/y,none/x,none/y}
		echo ' </dev/null'
	} | sh | sed "s|$tmp/w/||")
	is "$(sed -n '/flood/!s/^sum [^ ]* //p' <<<"$said" | xargs)" 'a/x b/x c/x real/x b/y'
	is "$(sed -n 's/^blind //p' <<<"$said" | xargs)" 'many flood link link/x link link/y'
	is "$(grep -c '^sum .* flood' <<<"$said")" 3
}
