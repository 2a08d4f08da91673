#!/usr/bin/env bats
# A program that runs under another account gets nothing of root's.
# shellcheck disable=SC2016

load ../tools/case.sh

# Hosts run this function with sh, not with bash.
as_account() { sh -euc '. "$0"; as_account "$@"' "$src/src/host/as_account.sh" "$@"; }

setup()
{
	start_case

	[ "$(id -u)" = 0 ] || skip "only root can change its account"
	cat "$src/src/host/as_account.sh" "$src/src/host/opsdeck-as.sh" >"$tmp/opsdeck-as"
}

@test "the program runs under the account" {
	is "$(sh "$tmp/opsdeck-as" daemon id)" "$(id daemon)"
	refused 125 'there is no account nonesuch' sh "$tmp/opsdeck-as" nonesuch id
}

@test "it can have another group" {
	is "$(as_account daemon:4 60 id -G)" 4
	is "$(as_account 64123:64123 60 id -u)" 64123
}

@test "its output, errors and exit status are passed on" {
	is "$( (as_account daemon 60 sh -c 'echo out; echo error >&2; exit 3') 2>"$tmp/errors" || echo $?)" "$(printf 'out\n3')"
	is "$(cat "$tmp/errors")" error
}

@test "it gets neither root's variables nor the working directory" {
	export SECRET=hunter2
	lacks "$(as_account daemon 60 env)" hunter2
	is "$(cd "$tmp" && as_account daemon 60 pwd)" /
}

@test "it gets none of root's descriptors" {
	touch "$tmp/errors"
	(as_account daemon 60 ls -l /proc/self/fd/) <"$tmp/errors" >"$tmp/out" 2>&1 3>&1 7>&1
	has "$(cat "$tmp/out")" '1 -> pipe'
	lacks "$(cat "$tmp/out")" "$tmp"
}

@test "it does not share the session of root" {
	if [ "$(as_account daemon 60 cut -d ' ' -f 6 /proc/self/stat)" = "$(cut -d ' ' -f 6 /proc/self/stat)" ]; then
		fail "it shares root's terminal"
	fi
}

@test "it is killed if it ignores the time limit" {
	pid=$(as_account daemon 2 sh -c 'trap "" TERM; echo $$; exec sleep 400') || true
	has_ended() { ! grep -qs sleep "/proc/$pid/cmdline"; }
	[ -z "$pid" ] || wait_for has_ended
}
