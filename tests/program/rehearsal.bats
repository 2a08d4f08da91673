#!/usr/bin/env bats
# What the review and the queue make of a rehearsal. The host answers with the samples of the check drills, and the step is a
# stand-in; tests/lab/test_rehearsal.sh has the real ones. The server's clock begins five hours before the window.

load ../tools/case.sh

setup()
{
	start_case

	opsdeck=$build/tests/tools/moved_clock
	export TZ=UTC
	set_clock -300
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	sed -i '/^include:/d' steps/compose.yml
	echo 'do_apply() { true; }' >steps/compose.sh
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/drills runbooks "$tmp/a"
	cp "$src/runbooks/drills.md" runbooks
	sed "/^commands:/,/^facts:/c commands: {projects: {argv: [/bin/cat, $tmp/report], read: json-lines}}\nfacts: |" \
		"$src/checks/drills/check.yml" >checks/drills/check.yml
	echo "{estate: e, hosts: {a: {transport: local, scratch_dir: $tmp/a, tags: [drills]}}}" >fleet.yml
	echo "maintenance: [$(date -d '-1 hour' +%R)-$(date -d '+2 hours' +%R)]" >policy.yml
	git add -A && git commit -qm "an estate"
}

set_clock() { echo $(($1 * 60)) >"$tmp/new" && mv "$tmp/new" "$tmp/clock"; } # MINUTES
digest() { printf 'sha256:%064d' 0 | tr 0 "$1"; }
is_in() { [ "$(proposal_state "$id")" = "$1" ]; }
note() { "$opsdeck" proposal show "$id" --json | json_field note; }
is_waiting() { [ "$(note)" = 'waits for its rehearsal' ]; }
schedule() { review "$id" && "$opsdeck" proposal approve "$id" --review-hash "$shown" --confirm a --window -m r </dev/null; }
text_of_review() { review "$id" && xargs -d '\n' <<<"$view" | tr -s ' '; }

# reports SAMPLE [SED_SCRIPT]
reports() { sed '1,/stdout:/d' "$src/checks/drills/samples/rehearsal-$1.yml" | xargs -d '\n' | sed "${2-}" >"$tmp/report" && sweep; }
reports_no_result() { reports ends 's/"waits": "1".*/"waits": "1", "stage": "due"}]}/'; }

# update IMAGE FROM TO DIGIT
update() { id=$(propose "{title: t, reason: r, steps: [{compose: /srv/wiki, do: update, host: a, from: '$1:$2', to: '$1:$3@$(digest "$4")'}]}"); }

@test "a review has the rehearsal of its own digest" {
	update postgres 15 17 2
	reports passed
	has "$(text_of_review)" 'its rehearsal passed on 2027-01-01: a copy from the backup has the same rows in the new version, and serves the same pages'
	reports load
	has "$(text_of_review)" 'its rehearsal FAILED on 2027-01-01: the dump does not load into PostgreSQL 17'
	update postgres 15 17 3
	lacks "$(text_of_review)" rehearsal
}

@test "a queued update waits for its rehearsal, and goes on unless that has failed" {
	update wiki 1 2 2
	reports_no_result
	has "$(text_of_review)" 'not yet: in the maintenance window'
	schedule
	set_clock 0
	wait_for is_waiting
	reports pull
	wait_for is_in committed
}

@test "a rehearsal that does not end costs only half of the window" {
	update wiki 1 2 2
	reports_no_result
	schedule
	set_clock 45
	wait_for is_in committed
}

@test "a rehearsal that fails after the review stops the update, until an operator has seen that" {
	update wiki 1 2 2
	reports_no_result
	schedule
	reports ends
	set_clock 0
	wait_for is_in outdated
	has "$(note)" 'its rehearsal FAILED on 2027-01-01: app ends with the status 3'
	step="only a failure changes the hash of the review"
	reports_no_result
	review "$id" && before=$shown
	reports memory
	review "$id" && is "$shown" "$before"
	reports ends
	review "$id"
	[ "$shown" != "$before" ] || fail "an approval of the earlier review would cover the failure"
	schedule
	wait_for is_in committed
}

@test "a drill names the places that have given data back" {
	reports passed 's|{"type": "done"}|{"file": "/dumps/daily/wiki_2026-12-25T03:00:00Z.sql.gz", "content": "whole", "by": "borg /far", "type": "dump"}, &|'
	has "$("$opsdeck" check run a drills --json)" '"places": "/dumps/daily/wiki_*.sql /far /srv/restic"'
}
