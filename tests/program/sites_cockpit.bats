#!/usr/bin/env bats
# The cockpit of all sites: ages, the keys that lead to a site, and a database that lies.

load ../tools/case.sh
load ../tools/sites.sh
load ../tools/terminal.sh

# screen_of 'LINE;LINE' [OPTION...]: the last screen of a script in the cockpit of all sites.
screen_of()
{
	echo "$1;save-screen $tmp/screen" | tr ';' '\n' >"$tmp/script"
	shift
	all_sites --script "$tmp/script" --size 80x24 "$@" && cat "$tmp/screen"
}

# as_vps KIND JSON...: publish those together, as root on its bastion could.
as_vps()
{
	sql "UPDATE opsdeck.site SET pid = NULL WHERE name = 'vps'" # the last session may still be ending
	sql "BEGIN; SELECT opsdeck.publish('head', '{\"position\": \"\", \"every_ms\": 3600000, \"problem\": \"\"}');
		$(printf "SELECT opsdeck.publish('%s', \$json\$%s\$json\$);" "$@") COMMIT" "$(login vps)" >/dev/null
}

is_listed() { all_sites get "$1" | grep -qF -- "$2"; }
has_evil() { rows home/mirror vps | grep -q evil; }

setup()
{
	start_case
	prepare_sites

	postgres_make
	postgres_start
	"$opsdeck" site add --database "$postgres_admin" home vps >"$tmp/added"
	site_make vps
	echo 'a new line' >>"$tmp/vps/web1"
	sweep
	id=$(propose_file web2 "$tmp/vps/new" text)
	publisher_start
	site_make home
	publisher_start
	wait_for mirrors vps
	wait_for mirrors home
}

@test "the cockpit of all sites shows ages, leads to a site, and survives lies" {
	step="each site shows its age, and nothing old looks fresh"
	screen=$(screen_of redraw)
	echo "$screen" | grep -Eq '^ opsdeck  home (now|[0-9]+[sm])  vps (now|[0-9]+[sm]) .* 4 hosts +● 3 ≠ 1' || fail "$screen"
	has "$screen" "vps/$id"
	has "$(all_sites proposal list)" "vps/$id"
	has "$(all_sites status vps)" vps/web1
	lacks "$(all_sites status home --all)" vps/
	has "$(screen_of 'type :sites;key enter')" "2 hosts, 1 not ok"
	has "$(screen_of 'type :audit;key enter')" "shown only in a site"
	has "$(screen_of 'type :adopt;key enter')" "shown only in a site"
	at vps
	publisher_kill
	at home
	sql "UPDATE opsdeck.site SET problem = 'its server was stopped', version = version + 1 WHERE name = 'vps'"
	wait_for is_listed sites "was stopped"
	has "$(screen_of redraw)" "vps: its server was stopped"
	postgres_kill
	is_behind() { screen_of redraw | grep -q 'NOT UP TO DATE'; }
	wait_for is_behind
	has "$(all_sites status)" "without --sites"
	has "$(all_sites get sites)" "not up to date; 2 hosts"
	has "$(all_sites status)" "last heard: its server was stopped"
	lacks "$(screen_of redraw)" "was stopped"
	postgres_start
	# The results of the checks themselves are not old yet.
	sql "UPDATE opsdeck.site SET swept = swept - interval '4h', version = version + 1 WHERE name = 'vps'"
	wait_for is_listed sites "no data: last sweep 4h ago"
	screen=$(screen_of redraw)
	has "$screen" "NO DATA FROM vps"
	has "$(all_sites status)" "! no data from vps  last sweep 4h"
	has "$(all_sites status)" "opsdeck status --all --sites"
	has "$(all_sites get fleet 2>&1)" "no data from vps"
	has "$(all_sites status vps/web1 2>&1)" "no data from vps"
	echo "$screen" | grep -q '? vps/web2  *last seen ok' || fail "$screen"
	echo "$screen" | grep -q '● home/web2' || fail "$screen"
	postgres_kill
	wait_for is_behind
	has "$(screen_of redraw)" "NO DATA FROM vps"
	postgres_start
	is_in_touch() { ! is_behind; }
	wait_for is_in_touch

	step="--open names a thing"
	at vps
	# shellcheck disable=SC2016 # not to be expanded
	for page in approve/P-1 'host/web1;id' 'host/$(id)' host/-x host/%2Dx host/a%00b proposal/1 diff/web1 ''; do
		refused 2 "--open needs a page" run_opsdeck --open "$page"
	done
	terminal new-session -d -x 100 -y 30 cat
	for page in 'host/gone:host gone' 'diff/web1/gone:finding of gone' 'proposal/P-9:proposal P-9'; do
		terminal respawn-window -k -c "$PWD" "$opsdeck --state $tmp/vps/state --open ${page%:*}; echo status \$?; cat"
		shows "there is no ${page#*:}"
		shows "status 4"
	done

	step="one key opens the diff at the site, and one leads back"
	mkdir "$tmp/bin" "$tmp/.config" "$tmp/.config/opsdeck"
	# Like ssh, it gives the words to a shell.
	cat >"$tmp/bin/ssh" <<-END
		#!/bin/sh
		echo "\$*" >>$tmp/calls
		shift 3
		cd $tmp/vps/ops && OPSDECK_STATE=$tmp/vps/state PATH=${opsdeck%/*}:\$PATH exec sh -c "\$*"
	END
	chmod +x "$tmp/bin/ssh"
	terminal respawn-window -k "PATH=$tmp/bin:\$PATH $opsdeck --sites --state $tmp/home/mirror"
	shows "all sites"
	keys 2 d
	shows "sites: {vps: USER@HOST}"
	echo 'sites: {vps: nowhere}' >"$tmp/.config/opsdeck/config.yml"
	shows "the new settings are in use"
	echo 'sites: {vps: -oProxyCommand=id}' >"$tmp/.config/opsdeck/config.yml"
	shows "a site needs an ssh destination"
	echo 'sites: {vps: max@vps.example}' >"$tmp/.config/opsdeck/config.yml"
	shows "the new settings are in use"
	keys d
	shows "+ a new line"
	shows "opsdeck  AT "
	keys q
	shows "lines on vps/web1"

	step="a key that would change something only opens the thing"
	keys o
	shows "nothing was changed yet"
	keys q
	shows "all sites"
	keys 6 Enter
	shows "press A to approve"
	keys q
	shows "all sites"
	is "$(cat "$tmp/calls")" "-t -- max@vps.example opsdeck --open diff/web1/lines
-t -- max@vps.example opsdeck --open finding/web1/lines
-t -- max@vps.example opsdeck --open proposal/$id"
	is "$(proposal_state "$id")" proposed
	at home
	has "$(screen_of 'key 2 d' --read-only)" "a read-only cockpit starts no programs"

	step="a site that lies"
	numbers='"added": 0, "removed": 0, "since_ms": 0, "differs": 0, "rules_fired": 0, "acknowledged": 0, "in_maintenance": 0'
	host='"pos": 0, "checked": 1, "since_ms": 0, "at_ms": 8999999999999999, "state": "ok"'
	as_vps checks '[{"name": "evil", "pane": "containers", "view_name": "containers",
		"columns": "fleet\t\u001b]0;title\th\ttext\t0\thost\n"}]'
	sql "UPDATE opsdeck.checks SET title = 'Forged' WHERE site = 'vps'; UPDATE opsdeck.site SET fleet_version = 1 WHERE name = 'vps'"
	# A mirror reads a finding only with its host.
	as_vps host "[{\"name\": \"web3\", $host}]" \
		finding "[{\"host\": \"web3\", \"check_name\": \"evil\", \"state\": \"crit\", $numbers, \"at_ms\": 8999999999999999,
		\"every_ms\": 8999999999999999, \"summary\": \"\\u001b]0;title\\u0007\",
		\"metrics\": \"\\\\\\t$(printf %100000s '')\", \"host_values\": \"\\u001b]0;title\\t1\\t\\n\",
		\"items\": \"-x;touch \$(touch $tmp/ran)\\tcrit\\tlook at me\\t\\n\"}]"
	wait_for has_evil
	all_sites get findings >/dev/null || fail "a reader dies"
	shows "-x;touch"
	keys 5 w
	shows "there is no host web3 here"
	has "$(tail -n 1 "$tmp/calls")" "--open raw/web3/evil/-x%3Btouch%20%24%28touch%20%2F"
	[ ! -e "$tmp/ran" ] || fail "the item was run"
	keys Enter
	shows "vps: ssh exited with 4"
	has "$(all_sites get findings)" "<U+001B>]0;title"
	lacks "$(all_sites get fleet --csv)" "$(printf '\033')"
	lacks "$(all_sites get checks --filter word)" Forged
	lacks "$(rows home/mirror vps)" 8999999999999999

	step="a database that lies"
	# shellcheck disable=SC2016
	set -- 'a;id' '$(id)' -x home/web1
	for name; do
		refused 1 "violates check constraint" as_vps host "[{\"name\": \"$name\", $host}]"
	done
	sql "ALTER DOMAIN opsdeck.word DROP CONSTRAINT word_check"
	for name; do
		sql "DELETE FROM opsdeck.host WHERE site = 'vps'"
		as_vps host "[{\"name\": \"$name\", $host}]"
		wait_for publisher_says "invalid host.name: \\\"$name"
	done
	keys 1
	shows "cannot update the mirror: site vps"
	echo bad >"$tmp/home/web1"
	sweep
	wait_for mirrors home

	step="the history is in the order of time, not of arrival"
	publisher_kill
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1], isolation_level=None).execute(sys.argv[2])' \
		"$tmp/home/mirror/store.db" "UPDATE transition SET at_ms = 1790000000000 - id * 1000"
	times=$(all_sites history | grep -o '^20[^ ]*')
	[ "$(echo "$times" | wc -l)" -gt 1 ] || fail "too little history: $times"
	is "$times" "$(echo "$times" | sort -r)"
	has "$(all_sites history --limit 1)" "$(head -1 <<<"$times")"

	step="the header names each site that has a problem"
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1], isolation_level=None).executescript(sys.argv[2])' \
		"$tmp/home/mirror/store.db" "UPDATE site SET problem = 'full', swept_ms = $(date +%s)000, every_ms = 3600000;
		DELETE FROM meta WHERE name = 'server_error'"
	has "$(screen_of 'resize 120x24')" "problems at home, vps"
}

@test "a site shares an old proposal that waits, and the lists say that others are missing" {
	at vps
	store=$(find "$tmp/vps" -name store.db -not -path '*mirror*')
	python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$store" "
		WITH RECURSIVE c(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM c WHERE i<1200)
		INSERT INTO proposal(n, title, proposer, plan, state, hosts, created_ms, expires_ms, moved_ms, commit_id, question, proposer_uid)
		SELECT i, 'wish', 'max', '', 'committed', 'web1', i * 1000, 0, i * 1000, 'abc', 0, 0 FROM c;
		INSERT INTO proposal_text(n) SELECT n FROM proposal WHERE n>=100"
	sweep
	at home
	wait_for is_listed proposals vps/P-1200
	has "$(all_sites get proposals 2>&1)" "old proposals may be missing"
	has "$(all_sites get timeline --filter 'vps/P-120' 2>&1)" "old proposals may be missing"
	has "$(all_sites get proposals)" "vps/$id "
}
