#!/usr/bin/env bats
# What an automatic rule leaves to a person, and what hosts and proposers try in vain.

load ../tools/case.sh
load ../tools/auto.sh

silenced() # REASON COMMAND...
{
	start_rule
	reason=$1
	shift
	"$opsdeck" freeze >/dev/null
	drift wrong && sweep
	"$opsdeck" "$@" -m "on purpose" >/dev/null
	"$opsdeck" freeze --off >/dev/null
	does_not_act "$reason"
}

setup()
{
	start_case
	make_auto_estate
}

@test "a rule that was stopped while it waited cannot be approved" {
	id=$(propose_rule)
	"$opsdeck" policy auto stop >/dev/null
	refused 3 "ended by" approve "$id" auto
	"$opsdeck" proposal withdraw "$id" -m why >/dev/null
}

@test "a rule waits while anything else is in the way" {
	start_rule
	step="another file"
	echo wrong >"$tmp/box/other"
	does_not_act "about another file or unit"
	drift wrong
	does_not_act "reports other problems too"
	echo right >"$tmp/box/other"

	step="no way back"
	drift password=Zx81kqPw7LmN
	does_not_act "holds a secret"

	step="a freeze"
	"$opsdeck" freeze >/dev/null
	drift wrong
	does_not_act "forbid, by freeze"

	step="the proposal of anybody else waits"
	id=$(propose '{restore: files, host: a, reason: obey}')
	"$opsdeck" freeze --off >/dev/null
	does_not_act "$id already proposes"
	has "$("$opsdeck" policy explain "$id")" "auto is only for what the server does by itself"
	"$opsdeck" proposal withdraw "$id" -m why >/dev/null

	step="commits that are not accepted"
	git commit -q --allow-empty -m foreign
	does_not_act "opsdeck proposal review commits"
}

@test "a silenced finding is left alone" {
	silenced "a silence" silence a files
}

@test "an excepted finding is left alone" {
	silenced "an exception" except a files
}

@test "a silenced host is left alone" {
	silenced "a silence" silence a
}

@test "a rule does not act where two persons must approve" {
	start_rule
	sed -i 's/action: approve/action: two-person/' policy.yml && accept_edits
	drift wrong
	does_not_act two-person
}

@test "an earlier rule of policy.yml takes precedence" {
	start_rule
	sed -i 's/^rules:/&\n  - {name: first, action: typed}/' policy.yml && accept_edits
	drift wrong
	does_not_act "an earlier rule of policy.yml takes precedence"
}

@test "a file that sshd includes is left alone" {
	start_rule
	cp -r checks/quorum checks/sshd
	echo "Include $tmp/box/m*" >refs/a/sshd && accept_edits
	drift wrong
	does_not_act "sudoers, SSH or PAM refer to it"
}

@test "a link in the place of the file is left alone" {
	start_rule
	echo mine >"$tmp/victim" && ln -sf "$tmp/victim" "$file"
	does_not_act "something of another type has its name"
	is "$(cat "$tmp/victim")" mine
}

@test "the key stops a change that is running" {
	start_rule
	touch "$tmp/hold"
	drift wrong && sweep
	wait_for test -s "$tmp/hold"
	"$opsdeck" policy auto stop >/dev/null
	rm "$tmp/hold"
	wait_for_record
	is "$(cat "$file")" wrong
}

@test "a program is not restored" {
	start_rule
	chmod +x "$file"
	sed -i '/motd /s/ 0644 / 0755 /' refs/a/files/MANIFEST && accept_edits
	drift wrong
	does_not_act "is a program"
}

@test "a rule stops when a person rejects the same repair" {
	start_rule
	"$opsdeck" freeze >/dev/null
	drift wrong && sweep
	"$opsdeck" proposal reject "$(propose '{restore: files, host: a}')" -m "keep it" >/dev/null
	"$opsdeck" freeze --off >/dev/null
	does_not_act "stopped: rejected"
}

@test "a rule that is removed and added again does not act" {
	start_rule
	mv policy.yml "$tmp" && accept_edits
	mv "$tmp/policy.yml" . && accept_edits
	drift wrong
	does_not_act "removed from policy.yml"
}

@test "after a lost store, no rule acts" {
	start_rule
	"$opsdeck" server stop >/dev/null
	rm "$tmp"/state/store.db*
	echo x >README.md && accept_edits
	drift wrong
	does_not_act "not approved on this server"
}
