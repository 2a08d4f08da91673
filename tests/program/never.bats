#!/usr/bin/env bats
# A command of a check does not print what a `never` line of the boundary names.

load ../tools/case.sh

# gives printed|never PROGRAM [ARGUMENT...]
gives() {
	wanted=$1 program=$2
	shift 2
	# shellcheck disable=SC2016 # code for the other shell
	answer=$(env lib="$lib" marker=m sh -c '. "$0/entries.sh"; . "$0/never.sh"; run check 10 / "$@"' \
		"$src/src/host" "$lib/$program" "$@" 2>&1)
	if [ "$(echo "$answer" | grep -Eow 'printed|never')" != "$wanted" ]; then
		fail "not $wanted: $program $*: $answer"
	fi
}

setup()
{
	start_case
	lib=$BATS_TEST_TMPDIR # the name of $tmp contains "never"
	mkdir "$lib/etc" "$lib/etc/jobs" "$lib/etc/open" "$lib/keys"
	touch "$lib/etc/jobs/payroll" "$lib/etc/open/motd" "$lib/keys/a"
	printf 'never %s\n' '*/payroll' "$lib/keys" ssh.service vault >"$lib/boundary"
	for name in cat grep tar journalctl docker restic opsdeck-as; do
		printf '#!/bin/sh\necho printed\n' >"$lib/$name"
		chmod +x "$lib/$name"
	done
	ln -s ../keys/a "$lib/etc/table"
	ln -s jobs "$lib/etc/linked"
	cat >"$lib/docker" <<-'EOF'
		#!/bin/sh
		case $* in
		*project=safe*) printf 'web\nvault\n' ;;
		*) echo printed ;;
		esac
	EOF
}

@test "what a never line names is not printed" {
	gives never cat "$lib/etc/jobs/payroll"
	gives never cat "$lib/keys/a"
	gives never opsdeck-as backup /usr/bin/tail -n 1 "$lib/keys/a"
	gives never grep -r . "$lib/etc/open" "$lib/etc/jobs"
	gives never tar -cf - -C "$lib/etc" open jobs
	gives never journalctl -u vault.service
	gives never journalctl -t sshd -t sshd-session _UID=0
	gives never docker inspect --type container vault
	gives never grep -ar . "$lib/etc/table"
	gives never grep -ar . "$lib/etc/linked"
	gives never docker compose -p safe ps
}

@test "anything else is printed" {
	gives printed docker compose -p shop ps
	gives printed grep -r vault "$lib/etc/open"
	gives printed tar -cf - -C "$lib/etc" open
	gives printed journalctl -u nginx.service
	gives printed docker inspect web
	gives printed restic --password-file "$lib/keys/a" snapshots
}

@test "no check prints the command line of a transient unit" {
	printf '#!/bin/sh\necho "run-u7.service loaded failed failed /bin/login sesame"\n' | install /dev/stdin "$tmp/systemctl"
	for check in units timers; do
		is "$(sed "s|/usr/bin/systemctl|$tmp/systemctl|" "$src/checks/$check/list.sh" | sh)" 'run-u7.service loaded failed failed -'
	done
	is "$(grep -l list-units "$src"/checks/*/check.yml)" ''
}
