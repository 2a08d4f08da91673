#!/usr/bin/env bats
# Several proposals with one review and one approval. The check and the step for packages are stand-ins.

load ../tools/case.sh
load ../tools/terminal.sh

setup()
{
	start_case

	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$tmp/state"
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" "$src/themes" .
	cat >steps/package.sh <<-'END'
		do_state() { [ "$object" != broken ] || refuse "apt is broken"; [ "$object" != luks ] || echo "attended it needs a passphrase"; }
		do_show() { printf '%s\n' 'remove curl 1' 'add curl 2'; }
		do_apply() { [ "$object" != bad ]; }
		do_undo() { true; }
	END
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/box" checks/offers
	printf '%s\n' 'estate: e' 'hosts:' "  "{a,b,c}": {transport: local, scratch_dir: $tmp/box, tags: [offers]}" >fleet.yml
	cat >checks/offers/check.yml <<-'END'
		title: Offers
		about: It always offers an update.
		runbook: updates
		view: updates
		applies: {tags: [offers]}
		commands: {list: {argv: [/bin/echo, curl], read: lines}}
		facts: '{offers: [{name: "packages", class: "patch", title: "New curl", reason: "r", steps: [{package: "all", do: "upgrade"}]}]}'
		items: '[]'
		ok: '"fine"'
	END
	hours=$(date -d '+3 hours' +%R)-$(date -d '+4 hours' +%R)
	echo "maintenance: [$hours]" >policy.yml
	git add -A && git commit -qm "an estate"
	sweep
}

clean_up() { terminal kill-server 2>/dev/null || true; }
asks_again() { [ "$(terminal capture-pane -p | grep -c "leave all")" = 2 ]; }
upgrade() { propose "{title: upgrade $1, reason: my reason, steps: [{package: $1, do: upgrade, host: a}]}" >/dev/null; }
states() { for id; do proposal_state "P-$id"; done | paste -sd ' '; }
review_set() { view=$("$opsdeck" proposal review "$@" </dev/null) && shown=$(field review-hash <<<"$view"); }
approve_set() { "$opsdeck" proposal approve --review-hash "$shown" -m "one reason" "$@" </dev/null; }

@test "a set has one hash and one confirmation, and goes on after a failure" {
	upgrade broken && upgrade bad && upgrade luks
	review_set P-{1,4,5,6}
	has "$view" "[x] curl"
	has "$view" "my reason"
	has "$(grep 'Left out' <<<"$view")" "apt is broken"
	has "$(grep 'Only now' <<<"$view")" "P-6: it needs a passphrase"
	step="another set"
	refused 5 "review them again" approve_set P-{2,4,5,6} --confirm "3 changes"
	step="the words of one member"
	refused 3 "3 changes" approve_set P-{1,4,5,6} --confirm a
	step="the results"
	refused 1 "1 of 3 did not succeed" approve_set P-{6,5,4,1} --confirm "3 changes"
	has "$(grep 'P-1 done' <<<"$said")" "New curl"
	is "$(states 1 4 5 6)" "committed proposed rolled-back committed"
}

@test "the routine updates are one decision, and can be scheduled and cancelled" {
	is "$("$opsdeck" proposal list | wc -l)" 1
	has "$("$opsdeck" briefing)" "routine updates on 3 hosts: opsdeck proposal review updates"
	upgrade luks
	review_set updates P-4
	has "$(grep -F '[x] curl' <<<"$view" | tr -s " ")" "curl 1 -> 2 a, b, c"
	refused 0 "P-4 still waits" approve_set updates P-4 --confirm "4 changes" --window
	has "$said" "$hours"
	is "$(states 1 2 3 4)" "approved approved approved proposed"
	has "$("$opsdeck" proposal list | grep P-1)" "${hours%-*}"
	refused 5 "P-4 is not queued" "$opsdeck" proposal cancel updates P-4
	has "$("$opsdeck" proposal list)" "routine updates on 3 hosts"
	has "$("$opsdeck" briefing | grep cancelled)" "not run on a, b, c"
	step="one proposal"
	review P-4
	refused 3 "passphrase" approve_set P-4 --confirm a --window
	review P-1
	refused 0 "P-1 queued" approve_set P-1 --confirm a --window
	step="another policy"
	echo "# edited" >>policy.yml
	VISUAL=true refused 0 "need a new approval" "$opsdeck" repo edit policy.yml -m later --yes
}

sign_commits()
{
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/key"
	git config --global commit.gpgsign true
	git config --global gpg.format ssh
	git config --global user.signingkey "$tmp/key.pub"
}

@test "the commits of a set are signed" {
	sign_commits
	review_set P-1 P-2
	approve_set P-1 P-2 --confirm "2 changes"
	is "$(git log -2 --format=raw | grep -c '^gpgsig')" 2
}

@test "the command line shows one review of a set in full, and leaves a host out" {
	terminal new-session -d -x 120 -y 70
	enter "$opsdeck proposal review updates"
	shows "leave all"
	shows "Reading the hosts: 3 of 3 done"
	enter "P-1 -c"
	shows "=== 1. a: package upgrade all"
	until_true asks_again
	enter w
	shows "own words"
	enter weekly
	shows "to apply it on"
	enter yes
	shows 'type "2 changes" in full'
	enter "2 changes"
	shows "2 queued for"
	is "$(states 1 2 3)" "approved approved proposed"
}

@test "a terminal shows the whole reviews in a set without their details" {
	terminal new-session -d -x 120 -y 200
	enter "$opsdeck proposal review P-1 $(propose '{note: bulbs, text: They are old.}')"
	shows "leave all"
	shows "They are old."
	lacks "$(terminal capture-pane -p)" "Proposer"
}

@test "the cockpit reviews marked rows together, schedules and cancels" {
	upgrade luks
	run_cockpit 120x50 "wait-for operator;wait-for 2 waiting;pane-6;top;mark;mark;review;wait-for my reason;
		wait-for Only now: P-4: it needs a passphrase;schedule;type weekly;next-field;type 4 changes;confirm;
		wait-for not approved;wait-for c  queued"
	is "$(states 1 2 3 4)" "approved approved approved proposed"
	run_cockpit 120x40 "wait-for operator;wait-for 3 queued;pane-6;top;down;mark;mark;unqueue;wait-for are cancelled"
	is "$(states 1 2 3 | tr ' ' '\n' | sort | xargs)" "approved outdated outdated"
}

@test "the cockpit signs the commits of a set" {
	sign_commits
	run_cockpit 80x24 "wait-for operator;review-updates;wait-for you have read all;approve;type why;next-field;
		type 3 changes;confirm;wait-for 3 of 3 committed"
	is "$(git log -3 --format=raw | grep -c '^gpgsig')" 3
}
