#!/usr/bin/env bats
# The functions that take PostgreSQL to another major version. Two real servers of one version stand in for the containers.
# tests/lab/test_postgres_major.sh has the whole update.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	{
		cat "$src"/src/host/runner/{helpers,boundary,step_functions}.sh "$src/steps/compose_postgres.sh"
		echo "dir=$PWD from=15 to=17 tools=new container=db tab='"$'\t'"' newline='"$'\n'"'"
	} >functions
}

# call CODE: run it as a phase would.
call() { sh -efuc ". ./functions; $1" 2>&1; }

stop_servers() { for side in old new; do tmp=$tmp/$side postgres_kill; done; }

# Start an old server that has the lab's shop, and an empty new one.
start_servers()
{
	[ -x "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | tail -n 1)" ] || skip "PostgreSQL is not installed"
	# shellcheck source=tests/tools/postgres.sh
	. "$src/tests/tools/postgres.sh"
	chmod o+x "$tmp"
	mkdir -m 777 sockets
	mkdir -m 755 old new
	sockets="unix_socket_directories = '$tmp/sockets'"
	tmp=$tmp/old postgres_make "$sockets" 'port = 5001' 'max_prepared_transactions = 1'
	tmp=$tmp/new postgres_make "$sockets" 'port = 5002'
	for side in old new; do tmp=$tmp/$side postgres_start 3>&-; done
	cat >>functions <<-END
		PATH=$postgres_bin:\$PATH superuser=postgres
		docker() { shift 4; env "PGHOST=$tmp/sockets" "\$2" "\$4" sh -c 'shift 5; exec "\$@"' sh "\$@"; }
	END
	as_client old postgres <"$src/tests/lab/postgres/shop.sql"
}
clean_up() { [ ! -d "$tmp/new" ] || stop_servers; }

# as_client old|new DATABASE <SQL
as_client() { "$postgres_bin/psql" -Xq -v ON_ERROR_STOP=1 -h "$tmp/sockets" -p "$(call "port_of $1")" -U postgres "$2" >/dev/null; }
in_shop() { as_client "$1" shop <<<"$2"; } # old|new SQL

@test "a load carries everything, and the comparison finds each difference" {
	start_servers
	is "$(call 'load_dump 2>notices && compare_clusters && echo same')" same
	while IFS='|' read -r line damage; do
		step=$damage
		in_shop new "$damage"
		has "$(call 'compare_clusters || echo differs' </dev/null | tr '\n' ' ')" "< $line"
		in_shop old "$damage"
	done <<-'END'
		rows|UPDATE items SET price = price + 1e-9 WHERE n = 7
		rows|DELETE FROM early
		sequence|SELECT setval('orders_id_seq', 5)
		large objects|SELECT lo_put(4711, 0, 'A')
		relation|DROP INDEX items_name_idx
		role|ALTER ROLE clerk PASSWORD 'md500000000000000000000000000000000'
		member|REVOKE readers FROM clerk
		database|DROP DATABASE "it's a=b"
	END

	step="a difference keeps the new cluster from being used"
	in_shop new 'DELETE FROM items WHERE n = 1'
	has "$(call 'for done in start_server stop_server make_cluster load_dump; do eval "$done() { :; }"; done
		first_role() { echo postgres; }; refuse_quietly() { refuse "$2"; }; pgdata=/; load_cluster')" 'refused: fact postgres-differs'
}

@test "rows that a dump leaves out of an extension's table are not dropped" {
	start_servers
	loads() { call 'for done in start_server stop_server make_cluster; do eval "$done() { :; }"; done
		first_role() { echo postgres; }; refuse_quietly() { cat "$1"; refuse "$2"; }; pgdata=/; load_cluster'; }
	in_shop old 'BEGIN; CREATE TABLE seeds AS SELECT 1 AS n; ALTER EXTENSION pg_trgm ADD TABLE seeds; COMMIT'
	step="the extension's own rows may differ"
	has "$(loads)" 'fact postgres-same'
	step="those of a client may not"
	in_shop new 'CREATE TABLE seeds AS SELECT 1 AS n'
	in_shop old 'INSERT INTO seeds VALUES (2)'
	has "$(call 'compare_extension_tables || echo differs' | xargs)" 'public.seeds|2|'
	has "$(loads)" 'refused: fact postgres-extension-rows'
	in_shop new 'CREATE TABLE seeds AS SELECT generate_series(1, 2) AS n'
	is "$(call 'compare_extension_tables && echo same')" same
}

@test "a server counts even if it is stopped, or its files cannot be seen" {
	cat >>functions <<-'END'
		containers() { printf '%s postgres:15\n' 'a hidden running' 'b stopped exited' 'c client running'; }
		variable_of() { echo 15; }
		has_path() { [ "$1" = stopped ]; }
		fact_of() { case $1:$2 in *Path*) echo docker-entrypoint.sh ;; hidden:*) echo postgres ;; *) echo sleep ;; esac; }
	END
	is "$(call 'servers_with postgres:15' | xargs)" 'hidden stopped'
	has "$(call 'check_server stopped 15')" 'refused: fact postgres-not-running'
}

@test "the old server gets all the time that it needs to stop" {
	printf 'db\t15\t17\n' >conversions
	stops() { call "docker() { echo \"\$*\" >>calls; echo $1; }; stop_old_servers; echo stopped"; }
	is "$(stops 0; xargs <calls)" $'stopped\nkill -s INT db wait db'
	has "$(stops 137)" 'refused: fact postgres-not-stopped'
}

@test "a cluster without the database postgres is loaded" {
	start_servers
	in_shop old 'DROP DATABASE postgres'
	is "$(call 'load_dump 2>notices && compare_clusters && echo same')" same
}

@test "a dump that is cut, or has an error, does not count as loaded" {
	start_servers
	mkdir bin
	printf '%s\n' '#!/bin/sh' 'echo "CREATE ROLE postgres;"; echo "$DUMP"; exit $STATUS' | install /dev/stdin bin/pg_dumpall
	loads() { DUMP=$1 STATUS=$2 call 'PATH=$PWD/bin:$PATH; load_dump 2>/dev/null && echo loaded || echo failed'; }
	is "$(loads 'SELECT 1;' 0)" loaded
	is "cut: $(loads 'SELECT 1;' 1)" 'cut: failed'
	is "error: $(loads 'SELECT 1 / 0; SELECT 1;' 0)" 'error: failed'
}

@test "what pg_dumpall leaves out without a word is found" {
	start_servers
	is "$(call 'left_out ask old')" ''
	in_shop old 'CREATE DATABASE attic ALLOW_CONNECTIONS false'
	is "$(call 'left_out ask old')" closed
	in_shop old "CREATE SUBSCRIPTION feed CONNECTION '' PUBLICATION news WITH (connect = false)"
	is "$(call 'left_out ask old')" replicates
	in_shop old "BEGIN; DELETE FROM early; PREPARE TRANSACTION 'open'"
	is "$(call 'left_out ask old')" prepared
}

@test "only the statements about the first role are taken from a dump" {
	printf '%s\n' 'DROP ROLE IF EXISTS a;' 'DROP ROLE IF EXISTS b;' 'CREATE ROLE b;' ' x\ ' 'CREATE ROLE b;' >dump
	is "$(call 'without_first_role b' <dump)" "$(sed 2,3d dump)"
}

@test "a tag names the major version" {
	is "$(call 'for tag in 17 17.2-alpine3.21 17-3.5 pg17 0.8.0-pg17 17@sha256:15 latest 9.6 2026.1; do echo "$(major_in_tag "r:5000/p:$tag")"; done' |
		paste -sd ,)" 17,17,17,17,17,17,,,
}

@test "a server with more than a dump carries is refused" {
	cat >>functions <<-'END'
		program=docker-entrypoint.sh found='' archive_mode=off shared_preload_libraries='' data_directory=/data more=/other
		pgdata_of() { echo /data; }
		fact_of() { case $2 in *Path*) echo "$program" ;; *) echo postgres ;; esac; }
		setting_of() { eval "echo \$$2"; }
		timeout() { echo "$found"; }
		containers() { echo db db running; }
		ask_running() { echo "${answer-}"; }
		mounts_of() { printf 'db\tvolume\t%s\ttrue\n' /data "$more"; }
	END
	while read -r wanted setting; do
		is "$setting: $(call "$setting; check_server db \${major-15}; echo 'passes'" | sed -E 's/^refused: fact postgres-([a-z-]*).*/\1/')" "$setting: $wanted"
	done <<-'END'
		passes more=/data/pg_hba.conf
		too-old major=11
		unusual-start program=/own-docker-entrypoint.sh
		unusual-start data_directory=/elsewhere
		scattered found=./pg_tblspc/16400
		scattered more=/data/pg_wal
		scattered more=/data/pg_stat_tmp
		replicates found=./standby.signal
		archives archive_mode=on
		prepared answer=prepared
		own-procedure shared_preload_libraries=timescaledb
	END
}

@test "the data must stay in its mount, and have a copy and room" {
	cat >>functions <<-'END'
		direct='' p_backup='' mount=/var/lib/postgresql/data pgdata=/var/lib/postgresql/data free=9000000 plan=$dir
		pgdata_of() { echo "$pgdata"; }
		mounts_of() { printf 'db\t%s\t%s\ttrue\n' "$dir" "$mount"; }
		services_of() { echo db; }
		path_of() { echo "$1"; }
		is_within() { [ "$1" = "$2" ]; }
		present_mounts() { :; }
		data_plan() { :; }
		paths_to_copy() { echo "$plan"; }
		size_kib() { echo 1000000; }
		size_text() { :; }
		free_kib() { echo $free; }
	END
	while read -r wanted code; do
		is "$code: $(call "$code; echo passes" | sed -E 's/^refused: fact postgres-([a-z-]*).*/\1/')" "$code: $wanted"
	done <<-'END'
		passes check_pgdata db 17
		path-moves check_pgdata db 18
		passes compose_config=$(printf '    "db": {\n        "PGDATA": "/x"'); check_pgdata db 18
		path-moves compose_config=$(printf '    "other": {\n        "PGDATA": "/x"'); check_pgdata db 18
		passes mount=/var/lib/postgresql pgdata=/var/lib/postgresql/18/docker; check_pgdata db 19
		path-moves mount=/var/lib/postgresql pgdata=/var/lib/postgresql/18/docker; check_pgdata db 17
		passes check_copy_and_room db
		not-copied plan=/other; check_copy_and_room db
		not-copied p_backup=none; check_copy_and_room db
		needs-space free=1400000; check_copy_and_room db
	END
}

@test "a rollback names the rows that it sets aside, if the new server can have had clients" {
	printf 'db\t15\t17\n' >conversions
	echo 20270101-000000 >aside
	is "$(call report_later_rows)" ''
	touch converted
	has "$(call report_later_rows)" 'result rows-aside=db'
}
