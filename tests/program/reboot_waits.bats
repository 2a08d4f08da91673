#!/usr/bin/env bats
# Which processes a reboot waits for. The step's script runs on an invented /proc, with a clock that a sleep moves by ten minutes.

load ../tools/case.sh

setup()
{
	start_case
	sed "s|/proc/\[|$tmp&|" "$src/steps/reboot.sh" >"$tmp/reboot.sh"
	cat >>"$tmp/reboot.sh" <<-'END'
		dir=/nonexistent locking_tasks= now=0
		copying_task() { :; }
		backup_server_task() { :; }
		has_lost_vote() { false; }
		is_node() { false; }
		read_clock() { :; }
		sleep() { now=$((now + 60000)); }
		fact() { echo "$*"; }
		refuse() { echo "$*" && exit; }
		await_safe_moment
		echo "reboots after $((now / 6000)) minutes"
	END
}

process() # PID UID NAME [ARGUMENT...]
{
	mkdir -p "$tmp/proc/$1"
	printf 'Name:\t%s\nUid:\t%s\t%s\n' "$3" "$2" "$2" >"$tmp/proc/$1/status"
	printf '%s\0' "${@:3}" >"$tmp/proc/$1/cmdline"
}
outcome() { sh -efu "$tmp/reboot.sh"; }

@test "a reboot does not cut root's backup or dump short" {
	local program
	process 1 1000 borg serve
	for program in restic borg borgmatic pg_dump mariadb-dump; do
		process 2 0 $program /mnt/mount
		is "$(outcome)" "backup-still-running program=$program"
	done
}

@test "another account can delay a reboot, but not prevent it" {
	process 1 105 pg_dump shop
	is "$(outcome)" "reboots after 60 minutes"
	step="not even with a set-uid program"
	process 2 0 restic
	install -m 4755 /dev/null "$tmp/proc/2/exe"
	is "$(outcome)" "reboots after 60 minutes"
}

@test "a reboot waits for no mount, no zombie and no other program" {
	process 1 0 restic mount /mnt
	process 2 0 borg
	: >"$tmp/proc/2/cmdline"
	process 3 0 restic-exporter
	is "$(outcome)" "reboots after 0 minutes"
}
