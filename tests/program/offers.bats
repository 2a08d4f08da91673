#!/usr/bin/env bats
# The server turns offers into proposals. The check and the step are stand-ins; tests/lab/test_updates.sh has the real ones.

load ../tools/case.sh

setup()
{
	start_case

	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	printf '%s\n' "do_state() { touch $tmp/asked; }" "do_apply() { grep -q good $tmp/result; }" 'do_undo() { true; }' >steps/package.sh
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" "$tmp/b" checks/offers
	cat >fleet.yml <<-END
		estate: e
		hosts:
		  a: {transport: local, scratch_dir: $tmp/a, tags: [offers]}
		  b: {transport: local, scratch_dir: $tmp/b}
	END
	cat >checks/offers/check.yml <<-END
		title: Offers
		about: It believes whatever the host says.
		runbook: updates
		view: updates
		applies: {tags: [offers]}
		commands: {list: {argv: [/bin/cat, $tmp/offers], read: yaml}}
		facts: '{offers: (.list.value // [])}'
		items: '[]'
		ok: '"fine"'
	END
	git add -A && git commit -qm "an estate"
}

offer() # NAME VERSION [CLASS [STEP]]
{
	local upgrade='{package: all, do: upgrade}'
	echo "{name: $1, class: ${3:-patch}, title: $1-to-$2, reason: r, steps: [${4:-$upgrade}], updates: [{what: $1, to: v$2}]},"
}
report() { echo "[$*]" >"$tmp/offers" && sweep; }
states() { for id; do proposal_state "P-$id" 2>/dev/null | grep . || echo none; done | paste -sd ' '; }

@test "one proposal follows each offer" {
	report "$(offer x 1)" "$(offer y 1 major)" '{name: z, why_not: it is a database}'
	sweep
	is "$(states 1 2 3)" "proposed proposed none"
	has "$("$opsdeck" proposal show P-1)" "(updates)"
	has "$("$opsdeck" proposal show P-2)" "(major updates)"
	[ ! -e "$tmp/asked" ] || fail "the host was asked before a review"
	step="a newer update, and one that has vanished"
	report "$(offer x 2)"
	is "$(states 1 2 3 4)" "withdrawn withdrawn proposed none"
	step="a check that fails"
	rm "$tmp/offers"
	sweep
	is "$(states 3)" proposed
	step="a host that is removed"
	sed -i '/^  a:/d' fleet.yml
	commit_and_accept
	sweep
	is "$(states 3)" withdrawn
}

@test "a rejected update comes back only with another version, or on request" {
	report "$(offer x 1)"
	"$opsdeck" proposal reject P-1 -m "Not this one."
	report
	"$opsdeck" server stop
	report "$(offer x 1)"
	is "$(states 2)" none
	is "$(propose '{retry: P-1}')" P-2
	echo good >"$tmp/result"
	approve P-2 a
	refused 2 "is not an update" propose '{retry: P-2}'
	report "$(offer x 2)"
	is "$(states 2 3)" "committed proposed"
}

@test "a commit that was deployed and taken back comes again only on request" {
	echo 'do_state() { :; }; do_show() { :; }; do_apply() { :; }' >"$tmp/data/steps/checkout.sh"
	sed -i "s/^items: .*/items: '[.offers[] | {name, class, hidden: {offer: .title}} + ok(\"new\")]'/" checks/offers/check.yml
	echo 'columns: [{name: class, help: its class}]' >>checks/offers/check.yml
	commit_and_accept
	pull=$(offer x 1 commit "{checkout: /srv/x, do: pull, from: a$(printf %039d 1), to: a$(printf %039d 2)}")
	report "$pull"
	approve P-1 a
	report
	report "$pull"
	is "$(states 1 2)" "committed none"
	has "$("$opsdeck" get updates --csv)" 'taken back'
	step="an earlier commit is taken back too, so that the offer has another title"
	report "${pull/x-to-1/two-commits}"
	has "$("$opsdeck" get updates --csv)" 'taken back'
	is "$(propose '{retry: P-1}')" P-2
}

@test "nothing is proposed beside a running update, or again after its failure" {
	mkfifo "$tmp/result"
	report "$(offer x 1)"
	review P-1
	approve_reviewed P-1 a >/dev/null 2>&1 &
	exec 5>"$tmp/result"
	report "$(offer x 2)"
	is "$(states 1 2)" "applying none"
	exec 5>&-
	wait $! || true
	report "$(offer x 1)"
	is "$(states 1 2)" "rolled-back none"
}

@test "an update that a registry's limit has stopped is proposed again" {
	echo 'do_undo() { echo result limited; }' >>"$tmp/data/steps/package.sh"
	report "$(offer x 1)"
	approve P-1 a || true
	report "$(offer x 1)"
	is "$(states 1 2)" "rolled-back proposed"
}

@test "only updates are proposed, and only for the host that offers them" {
	n=0
	report "$(for bad in '{command: [/usr/bin/id]}' '{package: all, do: remove}' '{reboot: now}' 7 '{reference: x, content: x}' \
		'{package: all, do: upgrade, version: "1"}' '{package: all, do: upgrade, hosts: [b]}'; do
		offer "x$((n += 1))" 1 patch "$bad"
	done)" '7, {steps: {a: b}, updates: {a: b}}'
	is "$(states 1)" none
	report "$(offer x 1 patch '{package: all, do: upgrade, host: b}')"
	review P-1
	has "$view" "a: package upgrade all"
}

@test "a flood of offers is cut off, and blocks no other proposal" {
	day=$(date -u +%F)
	report "$(for n in {1..70}; do offer "x$n" 1; done)"
	is "$(states 64 65)" "proposed none"
	step="the budget of a day outlasts the server"
	"$opsdeck" server stop
	report "$(for n in {1..40}; do offer "x$n" 2; done)"
	[ "$(date -u +%F)" != "$day" ] || is "$(states 100 101)" "proposed none"
	propose '{title: t, reason: r, steps: [{package: all, do: upgrade, host: a}]}'
}

@test "an offer outlives a proposal that was pruned" {
	export OPSDECK_STATE=$tmp/state
	report "$(offer x 1)" "$(offer y 1)"
	"$opsdeck" server stop
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$tmp/state/store.db" \
		'DELETE FROM proposal_text WHERE n = 1; DELETE FROM proposal WHERE n = 1'
	report "$(offer x 2)"
	is "$(states 2 3)" "withdrawn proposed"
}
