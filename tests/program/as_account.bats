#!/usr/bin/env bats
# A program that runs under another account gets nothing of root's.
# shellcheck disable=SC2016

load ../tools/case.sh

# Hosts run this function with sh, not with bash.
as_account() { sh -euc '. "$0/drop_root.sh"; . "$0/as_account.sh"; as_account "$@"' "$src/src/host" "$@"; }
drop_root() { sh -euc '. "$0"; drop_root "$@"' "$src/src/host/drop_root.sh" "$@"; }

# On BusyBox, setpriv and chroot cannot change the account.
drop_root_small()
{
	sh -euc '. "$0"; has_setpriv() { false; }; has_gnu_chroot() { false; }; drop_root "$@"' "$src/src/host/drop_root.sh" "$@"
}

# status_of RIGHTS USER:GROUP FIELDS
status_of() { drop_root "$1" "$2" -- sed -En "s/^($3):\s*(\S*).*/\2/p" /proc/self/status | xargs; }

setup()
{
	start_case

	[ "$(id -u)" = 0 ] || skip "only root can change its account"
	cat "$src"/src/host/{drop_root,as_account,opsdeck-as}.sh >"$tmp/opsdeck-as"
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

@test "drop_root leaves only the rights that it is asked for" {
	local fields='Uid|Gid|Groups|CapEff' none=0000000000000000
	is "$(status_of login 1:1 "$fields")" "1 1 1 $none"
	is "$(status_of member 1:1 "$fields|NoNewPrivs")" "1 1 1 $none 1"
	is "$(status_of alone 1:4 "$fields|NoNewPrivs")" "1 4 $none 1"
	is "$(status_of sealed 1:1 "$fields|CapBnd|NoNewPrivs")" "1 1 $none $none 1"
	is "$(status_of signal 1:- 'Uid|Gid|CapEff')" "1 0 $none"
	is "$(status_of anybody 65533:65533 "$fields")" "65533 65533 65533 $none"
	refused 125 '' drop_root misspelt 1:1 -- true
}

@test "a wrapper stays root, and all words arrive as they are" {
	is "$(drop_root alone 1:1 sh -c 'id -u; "$@"' sh -- sh -c 'id -u; printf "[%s]" "$@"' sh '' -- 'a  *' | paste -sd ' ')" '0 1 [][--][a  *]'
}

@test "without setpriv, only a login and anybody can be had" {
	is "$(drop_root_small login daemon:daemon timeout 60 -- id -un)" daemon
	is "$(drop_root_small anybody 65533:65533 -- id -un)" nobody
	for rights in member alone sealed signal; do
		refused 125 'install the setpriv' drop_root_small $rights 1:1 -- id
	done
}
