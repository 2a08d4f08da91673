#!/usr/bin/env bats
# From drift to a reverted change on the command line; and what a terminal gets that a pipe does not.

load ../tools/case.sh
load ../tools/drifted.sh

# on_terminal ARG...: run opsdeck on a terminal.
on_terminal() { TERM=${term:-xterm} "$(dirname "$screen_driver")/answer" -- "$opsdeck" "$@"; }

setup()
{
	start_case
	make_drifted_estate

	esc=$(printf '\033')
	unset NO_COLOR
}

@test "status lists problems, worst first" {
	is "$("$opsdeck" status | awk '/ \| / { printf "%s %s,", $1, $2 }')" "b broken,a files,b files,"
	has "$("$opsdeck" status --all)" reachable
	is "$("$opsdeck" status a | cut -d ' ' -f 1 | sort -u)" a
	is "$("$opsdeck" status '*' files | wc -l)" 2
	has "$("$opsdeck" check list | tr -s ' ')" "broken 1 Broken"
	has "$("$opsdeck" check show broken)" "This check has no params"

	step="diff"
	is "$("$opsdeck" diff | grep -c '^+ | By hand')" 2
	is "$("$opsdeck" diff b | grep -c '^+ | By hand')" 1
	refused 4 "did you mean files?" "$opsdeck" diff a fiels
}

@test "an empty list of proposals says so on a terminal, and is empty in a pipe" {
	has "$(on_terminal proposal list)" "--all also lists finished proposals"
	is "$("$opsdeck" proposal list)" ""
}

@test "a terminal gets headings and colour, and no marks" {
	printf 'By hand.%s[2J\n' "$esc" >"$tmp/b/motd"
	shows_escape() { sweep && "$opsdeck" diff b | grep 2J >/dev/null; }
	wait_for shows_escape
	said=$(on_terminal status)
	has "$said" "SUMMARY"
	has "$said" "${esc}[31mcrit"
	lacks "$said" " | "
	said=$(on_terminal diff)
	has "$said" "${esc}[32m+ By hand.<U+001B>[2J"
	lacks "$said" "${esc}[2J"
	lacks "$(NO_COLOR=1 on_terminal diff)$(term=dumb on_terminal status)$("$opsdeck" diff)" "$esc"
}

@test "a drift is restored, and the change is shown and reverted" {
	has "$("$opsdeck" drift restore a files -m "not wanted")" "P-1 waiting"
	has "$("$opsdeck" proposal show P-1 --read-only)" "not wanted"
	must_commit P-1 a "it is right"
	is "$(cat "$tmp/a/motd")" Welcome
	said=$("$opsdeck" proposal show P-1 --read-only)
	for text in "-By hand." committed "it is right"; do has "$said" "$text"; done
	refused 4 P-9 "$opsdeck" proposal show P-9
	has "$("$opsdeck" proposal revert P-1)" "P-2 waiting"
	must_commit P-2 a
	has "$(cat "$tmp/a/motd")" "By hand."
}

@test "check new and check test can print JSON" {
	has "$("$opsdeck" check new mine --json)" '"files"'
	has "$("$opsdeck" check test mine --json)" '"ok": true'
}
