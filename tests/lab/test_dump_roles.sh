#!/usr/bin/env bash
# Roles and databases that were made by hand come back in a drill and in a recovery. All dumps are in one directory, and none is
# named after its project.
# shellcheck source=tests/lab/drills.sh
. "$(dirname -- "$0")/drills.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

checks+=(compose image-updates saved-data)

# The password of the ledger is only in the dump of roles, that of the shelf in a file, and that of the board in a variable.
# The shelf has had no checkpoint, so only its variables tell which database it has. The panel shows only a second login, which may just read.
prepare()
{
	start_lab
	make_images
	make_repositories
	on_docker >"$tmp/log" 2>&1 <<-'END' || fail "$(tail "$tmp/log")"
		rows='CREATE TABLE visits (id text); CREATE TABLE items AS SELECT md5(n::text) AS name FROM generate_series(1, 500) n'
		by_hand() {
			install -D -m 644 /opt/drills/list.php /srv/$1/www/index.php
			project $1 <<-YAML
				services:
				  db: {$2, volumes: ["db:$3"]}
				  app: {image: php, working_dir: /www, volumes: ["./www:/www:ro", "./config:/config:ro"], environment: {$4}}
				volumes: {db: {}}
			YAML
		}
		by_hand ledger "$postgres" /var/lib/postgresql/data 'DSN: "pgsql:host=db;dbname=household"'
		by_hand shelf "$postgres" /var/lib/postgresql/data 'DSN: "pgsql:host=db;dbname=books"'
		by_hand board "$mariadb" /var/lib/mysql 'DSN: "mysql:host=db;dbname=pins", DB_USER: pinner, DB_PASSWORD: "it'\''s"'
		by_hand panel "${mariadb%app\}}charts}" /var/lib/mysql 'DSN: "mysql:host=db;dbname=charts", GF_DB_USER: guest, GF_DB_PASSWORD: guest'
		echo '<?php [$user, $password] = ["keeper", strrev("drow")];' >/srv/ledger/config/login.php
		echo '<?php $user = "reader"; $password = "word";' >/srv/shelf/config/login.php
		for words in 'ledger keeper household' 'shelf reader books'; do
			set -- $words
			await psql_in $1
			printf '%s\n' "CREATE USER $2 PASSWORD 'word'; CREATE DATABASE $3 OWNER $2;" "\\connect $3 $2" "$rows" | psql_in $1
			docker exec $1-db-1 pg_dump -U app -Fc $3 >/var/backups/dumps/$3.dump
		done
		echo CHECKPOINT | psql_in ledger
		docker exec ledger-db-1 pg_dumpall -U app -g >/var/backups/dumps/globals.sql
		in_mariadb() {
			await docker exec $1-db-1 mariadb -h 127.0.0.1 -uapp -psecret
			docker exec $1-db-1 mariadb -uroot -pother -e "CREATE DATABASE IF NOT EXISTS $2; $3; USE $2;
				CREATE TABLE visits (id text); CREATE TABLE items SELECT md5(seq) AS name FROM seq_1_to_500"
			docker exec $1-db-1 mariadb-dump -uroot -pother $2 >/var/backups/dumps/$2.sql
		}
		in_mariadb board pins "GRANT ALL ON pins.* TO pinner IDENTIFIED BY 'it''s'"
		in_mariadb panel charts "GRANT SELECT ON charts.* TO guest IDENTIFIED BY 'guest'"
		restic -q backup /srv/ledger /srv/shelf /srv/board /srv/panel /var/backups/dumps
	END
	watch_hosts
}

drill_from_cockpit()
{
	screen_open cockpit max
	screen_wait docker1
	keys : && type_text apps && keys Enter
	screen_wait Applications
	keys / && type_text "docker1 $1 " && keys Enter
	screen_wait " $1 on docker1: " 30
	keys p n
	screen_wait "drill $1 on docker1" 60
	screen_approve 'docker1 as myself' 'A test.'
	screen_wait 'committed as' 180
	screen_close
	sweep_docker
	ends_as "$1" '"restored in'
}

# comes_back PROJECT PATTERN: the pattern is in the output of its start.
comes_back()
{
	say "$1 is drilled, and recovered in place"
	drill_from_cockpit "$1"
	id=$(propose "{recover: $1, host: docker1}")
	decide committed 'nothing is started yet'
	id=$(grep -Eo 'P-[0-9]+ proposes' <<<"$said" | cut -d ' ' -f 1)
	review "$id"
	decide committed "$2"
	holds "$(on_docker <<<"visit $1 POST")" '<p>[0-9a-f]{32}' "the page of $1"
}

prepare
comes_back ledger 'has loaded the dump of its roles'
holds "$view" '/var/backups/dumps/globals.sql of .* may have the roles' "the review"
comes_back shelf 'a new role reader, .* from /srv/shelf/config/login.php'
same "$(on docker1 docker exec shelf-db-1 psql -qAtU reader books -c 'CREATE TABLE later ()' -c "SELECT to_regrole('keeper')")" '' "another server's role"
comes_back board 'a new role pinner, .* from board-app-1'
holds "$said" 'pinner gets all rights on pins' "the result"
comes_back panel 'NO RIGHTS for the role guest'
same "$(on docker1 docker exec panel-db-1 mariadb -Nuguest -pguest -e "SHOW DATABASES LIKE 'charts'" 2>&1)" '' "the rights of the second login"
