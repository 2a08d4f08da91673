#!/usr/bin/env bats
# The schedule, the budget and the memory of backup tests. Here restic is a script; the real programs are in
# tests/lab/tools/backup-test.sh.
# shellcheck disable=SC2016

load ../tools/case.sh

# sweep_once [GIGABYTES]: do what the check does after the change of account.
sweep_once() { "$tmp/lib/opsdeck-backup-test" --report "$tmp/state" "$tmp/cache" "${1-1}" 60 /srv/repo - "$tmp/password" restic 3>&-; }
wait_for_test() { flock state/*/lock true; }
result() { sed -n "s/^$1: //p" state/*/result; }
slices() { sed -n 's/.*--read-data-subset=//p' calls | xargs; }

# next_day [GIGABYTES]: the last test began long ago.
next_day()
{
	find state -name started -exec sh -c 'echo 1 >"$0"' {} ';'
	sweep_once "$@" >/dev/null
	wait_for_test
}

setup()
{
	start_case
	[ -r /proc/self/io ] || skip "the kernel does not count what processes read"
	cd "$tmp"
	umask 077
	mkdir lib state cache
	cp "$src/src/host/backup_test.sh" lib
	install "$src/src/host/opsdeck-backup-test.sh" lib/opsdeck-backup-test
	# backup_open.bats tests which files are trusted.
	sed '1a is_trusted() { true; }' "$src/src/host/opsdeck-backup.sh" | install /dev/stdin lib/opsdeck-backup
	install /dev/stdin lib/restic <<-'END'
		#!/bin/sh
		cd "${0%/*}/.."
		echo "$*" >>calls
		case $* in
		*'list snapshots') echo abc ;;
		*'list index') cat index ;;
		*' ls '*) echo '{"id":"abc"}' && cat files ;;
		*' stats '*) echo '{"total_size":2000000000}' ;;
		*' dump '*) . ./on-dump ;;
		*' check '*) . ./on-check ;;
		esac
	END
	touch password calls on-check
	echo first >index
	echo 'echo text' >on-dump
	echo '{"type":"file","path":"/../../private","size":5}' >files
	PATH=$tmp/lib:$PATH
}

@test "nothing is read without a budget, or twice in a day" {
	next_day 0
	is "$(cat calls)" ''
	next_day
	has "$(sweep_once)" 'running: no'
	is "$(slices) $(result outcome) $(result restored)" '1/4 passed 1'
	is "$(grep -v -e --no-lock calls)" ''
	is "$(find . -name private -o -name restored)" ''
}

@test "a sweep does not wait for a test, or start a second one" {
	mkfifo go
	echo 'cat go' >on-check
	has "$(sweep_once)" 'running: yes'
	rm state/*/started
	has "$(sweep_once)" 'running: yes'
	echo >go
	wait_for_test
	is "$(slices)" 1/4
}

@test "no slice is skipped after missed days, a failure or a new budget" {
	next_day
	echo 'echo connection reset; exit 1' >on-check
	next_day
	is "$(result outcome)" failed
	: >on-check
	for gigabytes in 0.5 2 2 2 2; do next_day $gigabytes; done
	is "$(slices)" '1/4 3/4 3/8 7/8 2/4 4/4 1/2'
}

@test "a test that reads too much is stopped" {
	echo 'exec dd if=/dev/zero of=/dev/null bs=1M count=200000' >on-check
	next_day 0.03
	is "$(result outcome) $(result position) $(result width)" 'bytes 0 256'
}

@test "the children of a wrapper are counted and stopped" {
	echo 'flock held dd if=/dev/zero of=/dev/null bs=1M count=200000 2>finished; true' >on-check
	next_day 0.03
	flock held true
	is "$(result outcome) $(cat finished)" 'bytes '
}

@test "the cache may take only a quarter of the free space" {
	printf '#!/bin/sh\necho; cat "%s"\n' "$tmp/free" | install /dev/stdin lib/df
	echo 'disk 0 0 8000000' >free
	mkfifo never
	echo 'echo disk 0 0 5000000 >free; timeout 60 cat never' >on-check
	next_day
	is "$(result outcome)" space
}

@test "a backup without files does not pass" {
	: >files
	next_day
	is "$(result outcome) $(result tested)" 'empty '
}

# open_borg ARGUMENT...: this borg has one archive, and times out when it lists its files.
open_borg()
{
	install /dev/stdin lib/borg <<-'END'
		#!/bin/sh
		echo "$*" >>"${0%/*}/../calls"
		case $* in *::*) exit 124 ;; *) echo 0f ;; esac
	END
	TMPDIR=$tmp/cache sh -c "$(cat "$src"/src/host/backup_{cache,sizes}.sh lib/opsdeck-backup)" sh "$tmp/repo" - - borg "$@"
}

@test "borg is not started in a locked repository" {
	mkdir -p repo/lock.exclusive
	refused 75 'in use' open_borg --bypass-lock list
	is "$(open_borg sizes; cat calls)" locked
}

@test "a timeout gives no size, and is repeated only later" {
	is "$(open_borg sizes; open_borg sizes; grep -c :: calls)" 1
	touch -d yesterday cache/*/0f
	is "$(open_borg sizes; grep -c :: calls)" 2
}

@test "damage stays until all of its slice has passed" {
	echo 'echo Pack ID does not match; exit 1' >on-check
	next_day
	: >on-check
	next_day 0.5
	is "$(result outcome)" damaged
	next_day 0.5
	is "$(slices) $(result outcome)" '1/4 1/8 5/8 passed'
}

@test "a prune explains a missing pack, but a backup does not" {
	echo 'echo second >index; echo pack 1f: does not exist; exit 1' >on-check
	next_day
	is "$(result outcome) $(result damaged)" 'busy '
	sed -i 's/second >/third >>/' on-check
	next_day
	is "$(result outcome)" damaged
}

@test "a file that was not restored is tried again, and its name stays on the host" {
	echo 'case $* in *private) echo "$*: ciphertext verification failed" >&2; exit 1 ;; esac; echo text' >on-dump
	next_day
	seq -f '{"type":"file","path":"/%g","size":5}' 2000 >>files
	next_day
	is "$(result outcome)" damaged
	lacks "$(sweep_once)" private
	echo 'echo cut' >on-dump
	next_day
	[ -n "$(result unrestorable)" ] || fail "a short file counts as restored"
	echo 'echo text' >on-dump
	next_day
	is "$(result outcome) $(result restored)" 'passed 3'
}
