#!/usr/bin/env bash
# PostgreSQL goes to another major version, and back, while a client writes to its published port.
# shellcheck source=tests/lab/postgres.sh
. "$(dirname -- "$0")/postgres.sh" "$@"

data=/var/lib/postgresql/data
prepare_hosts()
{
	lend_curl docker1
	publish_postgres postgres 15 $data $data
	publish_postgres postgres 17 $data $data
	publish_postgres postgres 18 /var/lib/postgresql/18/docker /var/lib/postgresql
	start_database shop postgres:15 5432 "db:$data"
}
rows() { deck max get updates --csv; }
has_ended() { [[ $(proposal_state "$id") =~ rolled-back|held|interrupted|committed ]]; }
start_stalled() # PATTERN STEP
{
	stall_at "$1"
	propose_steps "$2"
	review "$id"
	start_approval docker1
	await_stall
}
crash()
{
	on docker1 systemctl poweroff --force --force 2>/dev/null || true
	boot docker1
	wait "$approval" || true
	until_true 120 "the change ends" has_ended
	ends rolled-back
}
# What a client finds, other than the orders.
contents()
{
	sql "SELECT md5(string_agg(items::text, '' ORDER BY n)), lo_get(4711), (SELECT row(a, b, c) FROM child), current_setting('work_mem'),
		current_setting('cluster_name'), pg_has_role('readers', 'member') FROM items"
	admin_sql "SELECT ascii(letter), current_setting('server_encoding') FROM \"Old Books\"" "dbname='it\\'s a=b'"
}

start_lab
estate_fill
keep_logins
start_writer
admin_sql "ALTER SYSTEM SET work_mem = '7MB'"
admin_sql 'SELECT pg_reload_conf()' >/dev/null
before=$(contents)

say "17 is proposed, and the row of 18 says what it needs"
is_proposed() { sweep && (image_proposal 'shop: postgres 15 to 17'); }
find_image_updates
until_true 60 "the proposal" is_proposed
holds "$(rows)" "shop/postgres.*18.*not proposed.*PGDATA: $data" "the table"

say "what a dump would not carry is refused in the review"
refuses "add .PGDATA: $data" "$(to_major postgres 15 18)"
refuses 'the way back needs a copy' "$(to_major postgres 15 17), backup: none"
admin_sql "SELECT pg_create_physical_replication_slot('standby')" >/dev/null
refuses 'replication slot' "$(to_major postgres 15 17)"
admin_sql "SELECT pg_drop_replication_slot('standby')" >/dev/null
admin_sql 'CREATE DATABASE attic ALLOW_CONNECTIONS false'
refuses 'allows no connections' "$(to_major postgres 15 17)"
admin_sql 'DROP DATABASE attic'

say "an extension that 17 no longer has is found before anything stops"
started() { on docker1 docker inspect -f '{{.State.StartedAt}}' shop-db-1; }
since=$(started)
admin_sql 'CREATE EXTENSION adminpack'
change rolled-back "$(to_major postgres 15 17)"
holds "$said" 'lacks the extension adminpack' "the reason"
same "$(started)" "$since" "the start of the server"
admin_sql 'DROP EXTENSION adminpack'

say "the load fails, since a view uses a column that 17 no longer has"
admin_sql 'CREATE VIEW watch AS SELECT checkpoints_timed FROM pg_stat_bgwriter'
id=$(image_proposal 'shop: postgres 15 to 17') offered=$id
review "$id"
holds "$view" 'shop-db-1 goes from PostgreSQL 15 to 17' "the review"
start_approval docker1
ends rolled-back 'does not load into PostgreSQL 17'
lacks "$said" 'ROWS THAT' "what the approver is told"
serves 15 "after a failed load"
admin_sql 'DROP VIEW watch'

say "no client gets in during the load, even if somebody starts the container; then the host crashes"
start_stalled '*vacuumdb*' "$(to_major postgres 15 17)"
count=$(acknowledged)
on docker1 docker start shop-db-1 >/dev/null
until_true 30 "the container gives up" on docker1 sh -c 'docker logs shop-db-1 2>&1 | grep "files are incompatible"'
same "$(acknowledged)" "$count" "the number of rows during the load"
crash
serves 15 "after a crash"

say "after a crash that follows the copy, the old server takes no row that the rollback would drop"
start_stalled 'stop?shop-*' "$(to_major postgres 15 17)"
same "$(on docker1 docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' shop-db-1)" no "the restart policy after the copy"
crash
serves 15 "after an early crash"

say "a rollback after the switch says where the newer rows are"
change fails "$(to_major postgres 15 17)"
holds "$said" 'ROWS THAT CLIENTS HAVE WRITTEN .* in the data [0-9]{8}-' "what the approver is told"
holds "$said" 'SET ASIDE: the rows written to the new shop-db-1' "the outcome"
stop_writer
start_writer

say "one approval"
id=$(propose "{retry: $offered}")
review "$id"
start_approval docker1
ends committed 'has the same [0-9]+ rows in 7 tables on PostgreSQL 17'
serves 17 "after the update"
same "$(contents)" "$before" "the other contents"
no_drift "the update"

say "a revert takes today's rows along"
revert
serves 15 "after the revert"
same "$(contents)" "$before" "the other contents after the revert"

say "18 is reached as its row says, and a revert can go back to the old files"
on docker1 sh -ec "cd /srv/shop; sed -i '/POSTGRES_USER_FILE/a\\      PGDATA: $data' compose.yaml; docker compose --progress quiet up -d"
change committed "$(to_major postgres 15 18)"
serves 18 "in the old place"
same "$(contents)" "$before" "the other contents on 18"
stop_writer
sql "INSERT INTO days VALUES (2)"
revert 'data: old'
start_writer
serves 15 "with the old data"
same "$(sql 'SELECT day FROM days')" 1 "the old rows"
stop_writer
on docker1 docker compose -p shop --progress quiet stop

say "a bind mount with the layout of 18, an owner that the image does not know, and a small disk"
project=notes port=5433
publish_postgres versioned 17 /var/lib/postgresql/17/docker /var/lib/postgresql
publish_postgres versioned 18 /var/lib/postgresql/18/docker /var/lib/postgresql
on docker1 sh -ec 'mkdir -m 755 /srv/notes; mount -t tmpfs -o size=300M,mode=755 small /srv/notes'
start_database notes versioned:17 $port ./db:/var/lib/postgresql
start_writer
on docker1 sh -ec 'cd /srv/notes; docker compose --progress quiet stop; chown -R 1234:1234 db/17/docker
	sed -i "/restart: always/a\    user: 1234:1234" compose.yaml; docker compose --progress quiet up -d'
await_a_row
refuses 'new cluster need .* make room' "$(to_major versioned 17 18)"
on docker1 mount -o remount,size=750M /srv/notes
start_stalled '*pg_dumpall*' "$(to_major versioned 17 18)"
on docker1 sh -c 'cat /dev/zero >/srv/notes/filler 2>/dev/null; rm /run/stalled'
ends rolled-back 'has filled the disk'
serves 17 "on a full disk"
on docker1 sh -ec 'rm /srv/notes/filler; mount -o remount,size=1G /srv/notes'
change committed "$(to_major versioned 17 18)"
serves 18 "in the directory of the new version"
say "done"
