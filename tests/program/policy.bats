#!/usr/bin/env bats
# The agreement in policy.yml with the real program on the local transport: what `policy explain` says,
# a budget, and a freeze before and in the middle of a change. Never sleeps.

load ../tools/case.sh

# needs PATTERNS: the heading above the line of the boundary, if the policy approves these paths.
needs()
{
	echo "rules: [{name: flat, paths: [$1], action: approve}, {name: the rest, action: typed}]" >policy.yml
	git commit -qam "approve $1"
	accept >/dev/null
	"$opsdeck" host rights here | awk '/^If/ { heading = $0 } /\/flat\// { print heading; exit }'
}

setup()
{
	start_case

	mkdir -p "$tmp/data/checks" "$tmp/data/runbooks" "$tmp/scratch"

	mkdir "$tmp/ops"
	cd "$tmp/ops"
	git init -q -b main
	cat >fleet.yml <<-END
		estate: test
		hosts:
		  here: {transport: local, scratch_dir: $tmp/scratch, tags: [saved]}
	END
	cat >policy.yml <<-END
		rules:
		  - {name: notes, paths: ["$tmp/scratch/*.txt"], action: approve}
		  - {name: the rest, action: typed}
		limits:
		  - {name: two an hour, budget: {host: 2/1h}}
		  - {name: saved, paths: ["$tmp/scratch/*.db"], fresh_backup: 24h}
	END
	for name in daily never; do
		mkdir -p checks/$name runbooks
		echo "# $name" >runbooks/$name.md
		cat >checks/$name/check.yml <<-END
			title: Backup $name
			about: How old a backup is, from a file.
			applies: {tags: [saved]}
			view: backups
			commands:
			  age: {argv: [/usr/bin/cat, $tmp/$name], read: {type: lines, empty: true}}
			facts: '{age: (.age.value[0] | num)}'
			rules: [{when: '.age == null', state: crit, say: '"there is no backup"'}]
			ok: '"there is a backup"'
			metrics: [{name: age, unit: seconds, value: .age}]
		END
	done
	mkdir checks/backup-coverage
	echo '{"data": []}' >"$tmp/coverage"
	cat >checks/backup-coverage/check.yml <<-END
		title: Coverage
		about: Which backups hold the data, from a file.
		applies: {tags: [saved]}
		runbook: daily
		commands:
		  file: {argv: [/usr/bin/cat, $tmp/coverage], read: json}
		facts: .file.value
		rules: [{when: .data == null, state: unknown, say: '"no data"'}]
		ok: '"read"'
	END
	git add -A
	git commit -qm "an estate"
}

# data_is PATH JSON-MEMBERS
data_is()
{
	printf '{"data": [{"name": "volume a", "paths": ["%s"], %s}]}\n' "$1" "$2" >"$tmp/coverage"
	"$opsdeck" sweep >/dev/null || true
}

@test "a command touches the data that its words name" {
	review_of() { "$opsdeck" proposal review "$(propose "{title: t, reason: r, steps: [{host: here, command: [/bin/echo, $1]}]}")"; }
	data_is /srv/a/data '"steps": ["container web", "volume a", "compose /opt/shop", "command psql"]'
	for words in /srv/a/ --to=/srv/a/data/x '"docker exec web true"' 'docker, volume, inspect, a' 'docker, /opt/shop/compose.yml' /usr/bin/psql; do
		has "$(review_of "$words")" "volume a: no backup is known to hold it"
	done
	for words in /srv/ab web 'docker, exec, other, psql'; do
		lacks "$(review_of "$words")" "volume a:"
	done
	for words in 'docker, volume, prune' 'zfs, destroy, tank/x' '"rm -r /srv/ap*"'; do
		has "$(review_of "$words")" "may delete data for which no backup is known"
	done
}

@test "rights says what the agent may do" {
	said=$("$opsdeck" host rights here)
	has "$said" "If you approve and type the host's name, it may:"
	has "$said" "write, remove"
	has "$said" 'the rule "notes" asks only for an approval'
	has "$said" 'the limit "two an hour"'
	refused 4 "there is no host there" "$opsdeck" host rights there
	"$opsdeck" freeze -m cold >/dev/null
	has "$("$opsdeck" host rights here)" "At present, nothing is applied"
	"$opsdeck" freeze --off -m warm >/dev/null
}

@test "explain says which rule decided, and why not another" {
	first=$(propose_file here "$tmp/scratch/a.md" new)
	said=$("$opsdeck" policy explain "$first")
	has "$said" "$first: typed, by rule 2: the rest"
	has "$said" "rule 1: notes: no, the path is not $tmp/scratch/*.txt"
	has "$said" "rule 2: the rest: decides, typed"
	has "$said" "limit 1: two an hour: holds"
	has "$("$opsdeck" --read-only policy explain "$first" 2>&1 || true)" "read-only"
}

@test "a backup that was never made counts, however fresh another is" {
	echo 60 >"$tmp/daily"
	: >"$tmp/never"
	"$opsdeck" sweep >/dev/null || true
	id=$(propose_file here "$tmp/scratch/a.db" new)
	has "$("$opsdeck" policy explain "$id")" "limit 2: saved: refuses, the checks do not show that all backups of here"
	review "$id"
	refused 3 "(policy.yml, limit 2: saved)" approve_reviewed "$id" here
	echo 60 >"$tmp/never"
	"$opsdeck" sweep >/dev/null || true
	has "$("$opsdeck" policy explain "$id")" "limit 2: saved: holds"
	lacks "$("$opsdeck" proposal review "$id")" "h old"

	step="fresh backups do not count for data that is in none of them"
	data_is "$tmp/scratch" '"backed_up": "no"'
	has "$("$opsdeck" policy explain "$id")" "refuses, volume a on here is in no backup"
	has "$("$opsdeck" proposal review "$id")" "volume a: in no backup"

	step="the data's own backup must be known and fresh"
	for members in '"text": "cannot tell"' '"backed_up": "yes", "by": "borg /b", "last": 1000'; do
		data_is "$tmp/scratch" "$members"
		has "$("$opsdeck" policy explain "$id")" "refuses, volume a on here is in no known backup"
	done
	data_is "$tmp/scratch" "$members, \"newest\": $(date +%s)"
	has "$("$opsdeck" policy explain "$id")" "limit 2: saved: holds"

	step="a review names only the backup of what the change touches"
	data_is "$tmp/scr" '"backed_up": "no"'
	lacks "$("$opsdeck" proposal review "$id")" "volume a"
	data_is "$tmp/scratch" '"backed_up": "yes", "by": "borg /b", "last": '"$(date +%s)"
	young=$("$opsdeck" proposal review "$id")
	has "$(tr -s " " <<<"$young")" "Backup volume a: in borg /b, under 1h old"

	step="an approval outlasts the ageing of a backup"
	data_is "$tmp/scratch" '"backed_up": "same disk", "by": "borg /b", "last": '$(($(date +%s) - 3660))
	older=$("$opsdeck" proposal review "$id")
	has "$older" "under 2h old, on the same disk"
	is "$(printf '%s\n' "$older" | field review-hash)" "$(printf '%s\n' "$young" | field review-hash)"
}

@test "a freeze stops approvals and changes, and a budget counts the rollbacks" {
	first=$(propose_file here "$tmp/scratch/a.md" new)
	step="a freeze stops approvals, and everybody sees it"
	review "$first"
	has "$("$opsdeck" freeze -m "a disk is failing")" "nothing is applied"
	has "$("$opsdeck" status)" "stopped all changes: a disk is failing"
	has "$("$opsdeck" --read-only status)" "stopped all changes: a disk is failing"
	refused 3 "" approve_reviewed "$first" here
	has "$said" "a disk is failing"
	has "$said" "opsdeck freeze --off"
	has "$("$opsdeck" policy explain "$first")" "freeze: nothing is applied"
	is "$(proposal_state "$first")" proposed
	[ ! -e "$tmp/scratch/a.md" ] || fail "it was applied"

	step="a freeze outlives the server"
	"$opsdeck" server stop
	refused 3 "" approve_reviewed "$first" here
	"$opsdeck" freeze --off >/dev/null
	[ -z "$("$opsdeck" status | grep stopped || true)" ] || fail "still frozen"

	mkfifo "$tmp/hold"
	step="a freeze in the middle rolls back what was done"
	id=$(propose_file here "$tmp/scratch/b.txt" new "  - {command: [/usr/bin/cat, $tmp/hold], host: here}
  - {command: [/usr/bin/touch, $tmp/scratch/never], host: here}")
	review "$id"
	approve_reviewed "$id" here >"$tmp/answer" 2>&1 &
	pid=$!
	exec 5>"$tmp/hold" # opens once the first command reads it
	is "$(cat "$tmp/scratch/b.txt")" new
	"$opsdeck" freeze >/dev/null
	is_told() { [ "$(readlink "$tmp"/.local/state/opsdeck/*/runner/here/var/jobs/"$id"-*/verdict)" = undo ]; }
	wait_for is_told
	exec 5>&-
	wait $pid || true
	is "$(proposal_state "$id")" rolled-back
	has "$("$opsdeck" proposal list --all --json)" "stopped all changes"
	[ ! -e "$tmp/scratch/b.txt" ] || fail "the file is still there"
	[ ! -e "$tmp/scratch/never" ] || fail "the next command ran"
	"$opsdeck" freeze --off -m "the test goes on" >/dev/null

	step="a freeze while verifying does the same"
	id=$(propose_file here "$tmp/scratch/c.txt" new "verify:
  - {command: [/usr/bin/cat, $tmp/hold], host: here}
  - {command: [/usr/bin/touch, $tmp/scratch/never], host: here}")
	review "$id"
	approve_reviewed "$id" here >"$tmp/answer" 2>&1 &
	pid=$!
	exec 5>"$tmp/hold"
	"$opsdeck" freeze >/dev/null
	exec 5>&-
	wait $pid || true
	[ ! -e "$tmp/scratch/never" ] || fail "the next verify command ran"
	is "$(proposal_state "$id")" rolled-back
	[ ! -e "$tmp/scratch/c.txt" ] || fail "the file is still there"
	"$opsdeck" freeze --off -m "the test goes on" >/dev/null

	step="a budget counts what was rolled back too"
	review "$first"
	has "$view" "here had 2 changes in the last 1h"
	refused 3 "" approve_reviewed "$first" here
	has "$said" "wait"
	audit_is_intact
}

@test "the first line of a boundary does not undo another first line" {
	first=$(propose "{boundary: 'may file write /var/www/flat/*', host: here}")
	second=$(propose "{boundary: may unit restart b.service, host: here}")
	must_commit "$first" repo
	refused 5 "has changed since this was proposed" "$opsdeck" proposal review "$second"

	step="rights names only the params that say something"
	must_commit "$(propose "{boundary: 'may compose update /srv/* from=* to=* in=* stays=5s', host: here}")" repo
	has "$("$opsdeck" host rights here)" "update the Compose projects /srv/*, with stays 5s"

	step="rights knows that a boundary's * goes deeper than the policy's"
	is "$(needs "/var/www/flat/*, /var/www/flat/*/*")" "If you approve, it may:"
	is "$(needs "/var/www/flat/*")" "If you approve and type the host's name, it may:"
}
