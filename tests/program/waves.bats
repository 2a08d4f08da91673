#!/usr/bin/env bats
# A change of several hosts goes to one first, then on in waves, and stops at the first failure.

load ../tools/case.sh

# propose_text TEXT [VERIFY]: put the text on every host. A host's verification fails unless it has the file "well".
propose_text()
{
	{
		printf 'title: put %s\nreason: the test wants it\nsteps:\n' "$1"
		for h in $hosts; do echo "  - {file: $tmp/$h/f, host: $h, content: $1, mode: '0644'}"; done
		printf 'verify:\n%s\n' "${2:-}"
		for h in $hosts; do echo "  - {command: [/usr/bin/test, -e, $tmp/$h/well], host: $h}"; done
	} | propose
}

approve_hosts() { approve "$1" "${2:-4} hosts" 2>&1 || true; } # ID [COUNT]

# hold TEXT COMMAND...: run the command while the first wave is verified; $said is the answer to the approval.
hold()
{
	id=$(propose_text "$1" "  - {command: [/usr/bin/cat, $tmp/hold], host: a}")
	shift
	approve_hosts "$id" >"$tmp/answer" &
	exec 5>"$tmp/hold"
	"$@"
	exec 5>&-
	wait $!
	said=$(cat "$tmp/answer")
}

files() { paste -d ' ' "$tmp"/[a-d]/f; }
waves_of() { "$opsdeck" proposal review "$("$opsdeck" proposal new - | sed 's/ .*//')"; }

watched() # TEXT COMMAND HOST
{
	propose <<-END
		title: put $1
		reason: the test wants it
		steps: [{file: $tmp/a/g, host: a, content: $1, mode: '0644'}, {file: $tmp/b/g, host: b, content: $1, mode: '0644'}]
		verify: [{command: [$2], host: $3}]
	END
}

setup()
{
	start_case

	hosts='a b c d'

	mkfifo "$tmp/hold"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/quorum "$tmp/n1" "$tmp/n2"
	echo 1 >"$tmp/n1/f"
	cat >checks/quorum/check.yml <<-END
		title: Quorum
		about: The file of n1 says how many votes the cluster can lose.
		applies: {tags: [cluster]}
		view: quorum
		roles: [voter]
		commands:
		  spare: {argv: [/usr/bin/cat, $tmp/n1/f], read: lines}
		facts: '{spare: (.spare.value[0] | num)}'
		rules: [{when: '.spare == 0', state: warn, say: '"no vote to spare"'}]
		ok: '"quorate"'
		metrics: [{name: spare, unit: count, value: .spare}]
	END
	echo 'limits: [{name: stay up, keep_quorum: 0}]' >policy.yml
	{
		printf 'estate: waves\nhosts:\n'
		for h in $hosts; do
			mkdir "$tmp/$h"
			touch "$tmp/$h/well"
			echo "  $h: {transport: local, scratch_dir: $tmp/$h}"
		done
		for h in n1 n2; do echo "  $h: {transport: local, scratch_dir: $tmp/$h, tags: [cluster]}"; done
		echo "  token: {transport: local, scratch_dir: $tmp/token}"
	} >fleet.yml
	git add -A && git commit -qm "an estate"

	nl='
'
}

@test "a change goes in waves, and stops at the first failure" {
	step="one host first, then two, then the rest"
	id=$(propose_text one)
	has "$("$opsdeck" proposal review "$id")" "Order     a, then b c, then d$nl"
	said=$(approve_hosts "$id")
	is "$(printf '%s\n' "$said" | awk '/^(apply|verify) / { print $1, $3 }' | uniq | tr -d : | paste -sd,)" \
		"apply a,verify a,apply b,apply c,verify b,verify c,apply d,verify d"
	has "$said" "$id done"
	has "$(git log -1)" "Verified: 4 of 4"
	is "$("$opsdeck" server audit | grep -Eow 'wave-done|verified' | sort | paste -sd,)" verified,wave-done,wave-done

	step="a failure on the first host touches no other"
	rm "$tmp/a/well"
	said=$(approve_hosts "$(propose_text two)")
	has "$said" "failed (rolled back)"
	has "$(git log -1 --format=%s)" "Rolled back: "
	has "$said" "b: not touched"
	is "$(files)" "one one one one"
	touch "$tmp/a/well"

	step="a later failure rolls back its wave only"
	rm "$tmp/c/well"
	said=$(approve_hosts "$(propose_text three)")
	has "$said" "P-3 failed (partly applied): commit"
	has "$(git log -1 --format=%s)" "Partly rolled back: "
	is "$(printf '%s\n' "$said" | grep '^[a-d]: ' | paste -sd,)" \
		"a: changed and verified,b: rolled back,c: failed; rolled back,d: not touched"
	is "$(files)" "three one one one"
	has "$(cat changes/*/P-3.yml)" "not touched"

	step="going on is a new decision"
	has "$said" "P-4 proposes the rest"
	has "$("$opsdeck" proposal review P-4)" "Order     b, then c d$nl"
	touch "$tmp/c/well"
	has "$(approve_hosts P-4 3)" "P-4 done"
	is "$(files)" "three three three three"

	step="a file that appears during an earlier wave is not overwritten"
	rm "$tmp/b/f"
	hold four sh -c "echo mine >$tmp/b/f"
	has "$said" "it exists now"
	has "$said" "b: not touched"
	is "$(files)" "four mine three three"
	has "$(git log -1)" "Verified: no: failed (partly"
	has "$(git log -1 --format=%s)" "Partly applied: "

	step="a later wave must not break an earlier host"
	said=$(approve_hosts "$(hosts='a b' propose_text five "  - {command: [/usr/bin/grep, mine, $tmp/b/f], host: a, within: 1s}")" 2)
	has "$said" "a: changed; failed after a later wave"
	has "$said" "b: rolled back"
	is "$(files)" "five mine three three"

	step="a script that changes during an earlier wave is not run"
	printf '#!/bin/sh\necho >>%s\n' "$tmp/grows" >"$tmp/grows"
	chmod 0755 "$tmp/grows"
	has "$(approve_hosts "$(propose_text four "  - {command: [$tmp/grows], host: a}
  - {command: [$tmp/grows], host: b}")")" "b:$tmp/grows is not the program that was reviewed"

	step="a freeze stops the waves"
	hold five "$opsdeck" freeze
	has "$said" "b: not touched"
	is "$(files)" "four mine three three"
	is "$(find "$tmp"/[a-d] -name '.*')" ""
}

@test "nothing in the outcome prevents the commit, not even 'token: changed'" {
	mkdir "$tmp/token"
	touch "$tmp/token/well"
	has "$(approve_hosts "$(hosts='a token' propose_text four)" 2)" " (committed): commit"

	step="a change can be resolved after its host has left the fleet"
	id=$(hosts='a token' propose_text four "  - {command: [/usr/bin/cat, $tmp/hold], host: token}")
	approve_hosts "$id" 2 >/dev/null &
	exec 5>"$tmp/hold"
	kill -KILL "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	exec 5>&-
	wait $!
	"$opsdeck" sweep >/dev/null
	until "$opsdeck" proposal list | grep "^$id  *waiting (check" >/dev/null; do sleep 0.1; done
	sed -i /token:/d fleet.yml
	git commit -qam "a host is gone"
	accept >/dev/null
	has "$("$opsdeck" proposal reject "$id" -m "it is gone" --roll-back 2>&1 || true)" "token: the host is no longer in fleet.yml"
	has "$("$opsdeck" proposal approve "$id" --keep -m "it is gone")" "$id closed (checked by hand)"
	has "$(git log -1)" "Verified: no: closed"
	has "$(git log -1 --format=%s)" "Resolved: "
	has "$(git log -1 --format=%b)" "left as it is: it is gone"
}

@test "the rest of a change that ran during the upgrade from 0.1.0 shows no value" {
	command -v python3 >/dev/null || skip "python3 is not installed"
	umask 022
	text='services:\n  app:\n    image: app:1\n    environment:\n      - A=sunshine\n'
	printf %b "$text" | tee "$tmp/a/c.yaml" >"$tmp/b/c.yaml"
	# The plans of 0.1.0 had the whole text, also for an edit.
	id=$(propose "{title: t, reason: r, verify: [{command: [/usr/bin/cat, $tmp/hold], host: b}], steps: [
		{file: $tmp/a/c.yaml, host: a, content: \"${text/:1/:2}\"}, {file: $tmp/b/c.yaml, host: b, content: \"${text/:1/:2}\"}]}")
	approve_hosts "$id" 2 >/dev/null &
	exec 5>"$tmp/hold"
	kill -KILL "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	exec 5>&-
	wait $!
	# Go back to the end of the first wave, and let the server hide the old values when it starts.
	printf %b "$text" >"$tmp/b/c.yaml"
	python3 -c 'import sqlite3, sys
sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$tmp"/.local/state/opsdeck/*/store.db \
		"UPDATE proposal SET state='wave-done'; INSERT INTO meta VALUES ('last_proposal_with_values', 1)"
	sweep
	wait_for "$opsdeck" proposal show P-2
	review P-2
	has "$view" "Rest of $id"
	has "$view" "A=[secret-"
	lacks "$view$("$opsdeck" proposal show P-2 --unfold)" sunshine
}

@test "keep_quorum counts all members of a single wave" {
	"$opsdeck" sweep >/dev/null
	view=$(waves_of <<-END
		title: back and forth
		reason: the test wants it
		steps: [{command: [/usr/bin/true], hosts: [n1, n2]}, {command: [/usr/bin/id], host: n1}]
	END
	)
	has "$view" "cannot spare all of these hosts at once"
	has "$view" "quorum margin 1 (LOST without these hosts)"
	refused 3 "write the steps of each host together" propose "title: back and forth
reason: an agent hears it at once
steps: [{command: [/usr/bin/true], hosts: [n1, n2]}, {command: [/usr/bin/who], host: n1}]" --agent luna

	step="keep_quorum counts again before each member"
	touch "$tmp/n1/well" "$tmp/n2/well"
	has "$(approve_hosts "$(hosts='n1 n2' propose_text "'1'")" 2)" " (committed): commit"
	has "$(approve_hosts "$(hosts='n1 n2' propose_text "'0'")" 2)" "keep_quorum: without n2 its cluster would stop: bring any missing votes back"
	is "$(cat "$tmp/n2/f")" 1
}

@test "of two checks with the role voter, the one with fewer spare votes counts" {
	mkdir checks/raft
	sed "s|$tmp/n1/f|$tmp/raft|" checks/quorum/check.yml >checks/raft/check.yml
	git add -A && git commit -qm "a second cluster"
	echo 1 >"$tmp/raft"
	"$opsdeck" sweep >/dev/null
	id=$(propose <<<'{title: t, reason: r, steps: [{command: [/usr/bin/true], host: n2}]}')
	has "$("$opsdeck" proposal review "$id")" "quorum margin 1"
	echo 0 >"$tmp/raft"
	"$opsdeck" sweep >/dev/null || true
	has "$("$opsdeck" proposal review "$id")" "without n2 its cluster would stop"
}

@test "a quorum device is not stopped while nobody can count the votes" {
	mkdir checks/qnetd
	sed 's/\[cluster\]/[qnetd]/; s/\[voter\]/[quorum-device]/' checks/quorum/check.yml >checks/qnetd/check.yml
	sed -i '/^  a:/s/}$/, tags: [qnetd]}/' fleet.yml
	git add -A && git commit -qm "a quorum device"
	plan='{title: t, reason: r, steps: [{command: [/usr/bin/true, stop, qnetd], host: a}]}'
	"$opsdeck" sweep >/dev/null
	lacks "$(waves_of <<<"$plan")" "no check says"
	rm "$tmp/n1/f"
	"$opsdeck" sweep >/dev/null || true
	has "$(waves_of <<<"${plan/stop/kill}")" "no check says whether"
}

@test "a command that nothing checks is not called verified" {
	id=$(echo '{title: run, reason: why not, steps: [{command: [/usr/bin/true], hosts: [a, b]}]}' |
		"$opsdeck" proposal new - | sed 's/ .*//')
	has "$("$opsdeck" proposal review "$id")" "On a, b: nothing but the exit status of the commands"
	lacks "$("$opsdeck" proposal review "$id")" "files back"
	has "$(approve_hosts "$id" 2)" "a: changed; not verified"
	has "$(git log -1)" "Verified: no: applied, not verified"
	has "$(cat changes/*/"$id.yml")" "state: applied"
}

@test "a host that is not changed verifies every wave" {
	id=$(watched one /usr/bin/false c)
	has "$(approve_hosts "$id" 3)" "b: not touched"
	[ ! -e "$tmp/a/g" ] || fail "a stays changed"
	id=$(watched two /usr/bin/true c)
	has "$("$opsdeck" proposal review "$id")" "On c: after each wave"
	has "$(approve_hosts "$id" 3)" "a: changed and verified"
	has "$(git log -1)" "Verified: 2 of 2"
	lacks "$(echo '{title: run, reason: why not, steps: [{command: [/usr/bin/true], hosts: [a, b]}],
  verify: [{command: [/usr/bin/true], host: c}]}' | waves_of)" "nothing but the exit status"

	step="a host of a later wave verifies no earlier one"
	has "$(approve_hosts "$(watched three /usr/bin/false b)" 2)" "a: changed; not verified"
}

@test "members of a cluster are changed one at a time" {
	has "$(waves_of <<-END
		title: all
		reason: the test wants it
		steps:
		  - {command: [/usr/bin/true], hosts: [a, n1, n2, b, c]}
		  - {command: [/usr/bin/id], hosts: [a, n1, n2, b, c]}
	END
	)" "Order     a, then n1, then n2, then b c$nl"
}

@test "hosts are rebooted one at a time" {
	has "$(echo '{title: t, reason: r, runbook: sshd, steps: [{command: [/usr/bin/systemctl, reboot], hosts: [a, b, c]}]}' |
		waves_of)" "Order     a, then b, then c$nl"
}

@test "steps that depend on their order keep it" {
	has "$(waves_of <<-END
		title: drain, change, fill
		reason: the test wants it
		steps:
		  - {command: [/usr/bin/true, drain], host: a}
		  - {command: [/usr/bin/true, change], host: b}
		  - {command: [/usr/bin/true, fill], host: a}
	END
	)" "none:"
}
