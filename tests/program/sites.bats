#!/usr/bin/env bats
# Sites on a real PostgreSQL: what is published, who may read it, and that no outage loses or doubles any of it.

load ../tools/case.sh
load ../tools/sites.sh

add() { "$opsdeck" site add --database "$postgres_admin" "$@"; }
is_sql() { [ "$(sql "$1" "${3:-}")" = "$2" ]; }
turn() { sed -i "1s/.*/$2/" "$tmp/$site/$1" && sweep; }
history() { rows "$1" vps | grep ^transition; }

# guess CONDITION: what EXPLAIN tells lone about the findings of vps.
guess()
{
	sql "SET enable_seqscan = off; EXPLAIN (ANALYZE, TIMING OFF, SUMMARY OFF) SELECT FROM opsdeck.finding
		WHERE site = 'vps' AND $1" "$(login lone)" | grep -Eo 'rows=[0-9]+|Filter: [0-9]+'
}

# lose_store COMMAND...: the history must then be all that was published, and all that the store has, once.
lose_store()
{
	at vps
	history vps/state >>"$tmp/published"
	publisher_kill
	run_opsdeck server stop >/dev/null
	"$@"
	for word in bad good bad good bad good; do turn web1 $word; done # overtake the numbers that were published
	publisher_start
	history vps/state | sort -u - "$tmp/published" >"$tmp/wanted"
	at home
	wait_for has_history
}

setup()
{
	start_case
	prepare_sites
}

@test "sites publish what others may read, and no outage loses or doubles any of it" {
	step="setting up"
	postgres_make
	refused 6 "No such file" add home
	postgres_start
	refused 2 '"Home;" is not a name' add 'Home;'
	refused 2 'missing "="' "$opsdeck" site add home --database opsdeck
	add home vps --reader grafana >"$tmp/added"
	add lone >>"$tmp/added"
	has "$(cat "$tmp/added")" "host=ADDRESS port=$postgres_port dbname=opsdeck user=opsdeck_lone"
	has "$(add home vps)" "password: as before"
	grafana="user=grafana password=$(password_of grafana <"$tmp/added")"
	refused 4 "not a site" "$opsdeck" get fleet --sites --state "$tmp/none"

	step="publishing"
	site_make home
	refused 3 "store of a server" run_opsdeck site run --mirror "$tmp/home/state"
	publisher_start
	site_make vps
	mkdir checks/own
	sed 's/^title: .*/title: Only at vps/; s/"bad"/"never"/; /^metrics/d' checks/word/check.yml >checks/own/check.yml
	commit_and_accept && sweep
	publisher_start
	# The summary quotes the first lines of a diff.
	printf '%s\n' 'password=planted-in-a-file' one two three four 'the last line of the diff' >>"$tmp/vps/web1"
	turn web2 bad
	id=$(propose "title: Add a file
reason: planted-in-a-reason
steps: [{file: $tmp/vps/new, host: web1, content: planted-in-a-plan, owner: $(id -un), group: $(id -gn), mode: '0644'}]")
	review "$id"
	run_opsdeck except web1 lines -m planted-in-a-exception >/dev/null
	run_opsdeck silence web2 word -m planted-in-a-silence >/dev/null
	at home
	wait_for mirrors vps
	wait_for mirrors home
	is_silenced() { all_sites get findings --csv | grep -F '"crit","vps/web2  word","it is bad","silenced"' >/dev/null; }
	wait_for is_silenced
	has "$(all_sites get proposals)" "vps/$id"
	wait_for is_sql "SELECT host, state, acknowledged FROM findings WHERE state <> 'ok' ORDER BY 1" "web1|excepted|f
web2|crit|t" "$grafana"
	is "$(sql "SELECT site, host, was, became FROM transitions WHERE check_name = 'word'" "$grafana")" "vps|web2|ok|crit"
	wait_for is_sql "SELECT DISTINCT site, last FROM metrics WHERE site = 'home'" "home|4" "$grafana"
	lacks "$(postgres_dump)" planted
	lacks "$(postgres_dump)" "line of the diff"
	refused 2 "needs the option --sites" run_opsdeck get sites
	refused 4 "on that site's bastion" run_opsdeck diff vps/web1 lines

	step="a site reads what it was granted, and writes only as itself"
	for table in findings transitions metrics opsdeck.site opsdeck.checks opsdeck.host opsdeck.finding opsdeck.proposal \
		opsdeck.transition opsdeck.point; do
		is "$(sql "SELECT count(*) > 0 FROM $table" "$(login home)")" t
		is "$table $(sql "SELECT count(*) FROM $table t WHERE t::text !~ 'lone'" "$(login lone)")" "$table 0"
	done
	for statement in "INSERT INTO opsdeck.access VALUES ('opsdeck_lone', 'vps')" 'DELETE FROM opsdeck.transition' \
		"UPDATE opsdeck.finding SET state = 'ok'" "UPDATE opsdeck.site SET login = session_user" \
		"UPDATE metrics SET last = 0" "DELETE FROM transitions" "TRUNCATE opsdeck.host" "SELECT opsdeck.remove_site('vps')" \
		"SELECT opsdeck.take_records(s, 'host', '[]') FROM opsdeck.site s" "SET SESSION AUTHORIZATION opsdeck_vps"; do
		refused 1 "permission denied" sql "$statement" "$(login lone)"
	done
	sql ANALYZE
	is "$(guess "host = 'web1'")" "$(guess "host = 'web9'")"
	is "$(guess "summary = 'as it was'")" "$(guess "summary = 'a wrong guess'")"
	forged='[{"site": "vps", "name": "forged", "pos": 0, "checked": 0, "since_ms": 0, "at_ms": 0}]'
	sql "CREATE TEMP TABLE site AS SELECT * FROM opsdeck.site; UPDATE site SET name = 'vps';
		SELECT opsdeck.publish('host', '$forged')" "$(login lone)" >/dev/null || fail "the temporary table was used"
	is "$(sql "SELECT site FROM opsdeck.host WHERE name = 'forged'")" lone
	refused 1 "belongs to no site" sql "SELECT opsdeck.publish('host', '$forged')" "$grafana"
	refused 1 "another bastion publishes" sql "SELECT opsdeck.publish('heartbeat', 'null')" "$(login vps)"

	step="what is old is not ok"
	is "$(sql "BEGIN; UPDATE opsdeck.site SET swept = swept - interval '4h' WHERE name = 'vps';
		SELECT DISTINCT site, state FROM findings ORDER BY 1, 2; ROLLBACK" | xargs)" "home|ok vps|crit vps|excepted vps|unknown"
	sql "SELECT opsdeck.publish('head', '{\"position\": \"\", \"every_ms\": 60000, \"problem\": \"\"}')" "$(login lone)" >/dev/null
	is "$(sql "SELECT swept IS NULL FROM opsdeck.site WHERE name = 'lone'")" t

	step="while the publisher is dead, hosts change, one is removed, and a change is applied"
	at vps
	publisher_kill
	turn web1 bad
	turn web1 good
	must_commit "$id" web1
	sed -i /web2/d fleet.yml
	git rm -rq refs/web2
	commit_and_accept
	sweep
	publisher_start
	at home
	wait_for mirrors vps
	lacks "$(all_sites get fleet)" vps/web2
	has "$(all_sites get proposals)" "done"

	step="the database is restored to an earlier state"
	postgres_kill
	wait_for publisher_says "cannot use the database"
	cp -a "$tmp/pg/data" "$tmp/pg/old"
	postgres_start
	at vps
	turn web1 bad
	at home
	wait_for mirrors vps
	publisher_kill
	postgres_kill
	rm -r "$tmp/pg/data" && mv "$tmp/pg/old" "$tmp/pg/data"
	turn web1 bad # its transition takes the number that one of vps had
	at vps
	publisher_kill
	turn web1 good
	at home
	postgres_start
	publisher_start
	wait_for is_sql "SELECT count(*) FROM transitions WHERE site = 'home' AND became = 'crit'" 1
	at vps
	publisher_start
	at home
	wait_for mirrors vps
	is "$(sql "SELECT count(*) FROM transitions WHERE host IS NULL")" 0

	has_history() { history home/mirror | sort | cmp -s - "$tmp/wanted"; }
	restore_store() { rm -r "$tmp/vps/state" && mv "$tmp/backup" "$tmp/vps/state"; }

	step="a site goes back to a backup"
	at vps
	run_opsdeck server stop >/dev/null
	cp -a "$tmp/vps/state" "$tmp/backup"
	turn web1 bad
	at home
	wait_for mirrors vps
	lose_store restore_store
	is "$(sql "SELECT site FROM transitions WHERE host IS NULL")" vps

	step="a site loses its store"
	lose_store rm -r "$tmp/vps/state"
	is "$(all_sites history | grep -c 'vps  *history .*gap: changes since')" 2
	is "$(sql "SELECT state FROM opsdeck.proposal")" committed

	step="a damaged mirror is made again"
	publisher_kill
	rm "$tmp"/home/mirror/store.db-*
	echo garbage >"$tmp/home/mirror/store.db"
	publisher_start
	wait_for mirrors home
	wait_for has_history

	step="in a new database, a site that is down is missed"
	at vps
	publisher_kill
	at home
	before=$(rows home/mirror vps)
	sql "DROP DATABASE opsdeck WITH (FORCE)" dbname=postgres
	add home vps --reader grafana >/dev/null
	wait_for publisher_says '"swept": 0'
	wait_for publisher_says '"error": null'
	is "$(rows home/mirror vps)" "$before"
	has "$(all_sites get checks)" "Only at vps"
	at vps
	publisher_start
	at home
	wait_for mirrors vps

	step="removing a site, even against its will"
	sql "SELECT lo_create(0)" "$(login vps)" >/dev/null
	sql "ALTER ROLE opsdeck_vps PASSWORD 'mine'; SELECT pg_sleep(300)" "$(login vps)" 2>/dev/null &
	wait_for is_sql "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 1
	refused 4 "no site gone" "$opsdeck" site remove gone --database "$postgres_admin"
	"$opsdeck" site remove vps --database "$postgres_admin" >/dev/null
	is_alone() { [ -z "$(rows home/mirror vps)" ] && ! publisher_says vps; }
	wait_for is_alone
	mirrors home || fail "the other site has changed"
	lacks "$(all_sites get checks)" "Only at vps"
	is "$(sql "SELECT count(*) > 0 FROM transitions WHERE site = 'vps'" "$grafana")" t
	at vps
	wait_for publisher_says '"error": "'

	step="adding it again"
	publisher_kill
	turn web1 bad
	add home vps >>"$tmp/added"
	publisher_start
	at home
	wait_for mirrors vps
}
