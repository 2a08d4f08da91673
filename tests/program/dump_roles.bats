#!/usr/bin/env bats
# The roles that drills and recoveries give a new database server. tests/lab/test_dump_roles.sh has whole projects, and MariaDB.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	chmod 755 .
	cat "$src"/src/host/{images/common,without_rights}.pl "$src"/src/host/drill/{common,sources,tables,dumps,logins,roles}.pl \
		"$src"/src/host/recover/{project,places,databases}.pl >functions
}

# call CODE [ARGUMENT...]
call() { { cat functions && echo "no warnings; *is_listening = sub { 1 }; $1"; } >program && perl program "${@:2}" 3>&-; }

# container MOUNT VARIABLE...: print a project with one container, which has ./mounted at this path.
container()
{
	/usr/bin/python3 -c 'import json, sys; print(json.dumps([{"Name": "/app", "Config": {"Image": "'"${image-shop}"'", "Env": sys.argv[3:]},
		"Mounts": [{"Type": "bind", "Source": sys.argv[1], "Destination": sys.argv[2]}]}], ensure_ascii=False))' "$PWD/mounted" "$@"
}

logins() { container "$@" | call 'print join " ", map {"$_->{name}:$_->{password}/$_->{database}"} logins_of(from_json(read_all(\*STDIN))->[0])'; }

@test "a login is found in the usual variables" {
	is "$(logins /x SMTP_PASSWORD=a WORDPRESS_DB_NAME=blog WORDPRESS_DB_USER=max SMTP_USER=mail "WORDPRESS_DB_PASSWORD=it's ä")" "max:it's ä/blog"
	is "$(logins /x PAPERLESS_ADMIN_USER=max PAPERLESS_ADMIN_PASSWORD=admin PAPERLESS_DBUSER=max PAPERLESS_DBPASS=word)" max:word/max
	is "$(logins /x DB_USERNAME=max DB_PASSWORD=word DB_DATABASE_NAME=immich)" max:word/immich
	is "$(logins /x 'DATABASE_URL=postgresql+psycopg://max:a%40b@db:5432/shop?sslmode=disable' REDIS=redis://a:b@redis/0)" 'max:a@b/shop'
	is "$(logins /x 'DB=Host=db;Database=shop;Username=max;Password=word')" max:word/shop
	is "$(logins /x 'DSN=mysql:host=db;dbname=shop' DB_USER=max DB_PASS=word INFLUX_DB_USER=flux INFLUX_DB_PASSWORD=a)" max:word/shop
	is "$(logins /x MONGODB_{USERNAME=mongo,PASSWORD=a,DATABASE=other} DB_{USER=max,PASS=word})" max:word/max
	is "$(logins /x SPRING_DATASOURCE_{URL=jdbc:mysql://db:3306/shop,USERNAME=max,PASSWORD=word}) $(logins /x DB_{USER=max,PASS=word})" 'max:word/shop max:word/max'
	is "$(logins /x 'DB_USER=max"; DROP' DB_PASSWORD=word)" ''
	echo word >mounted
	is "$(logins /run/secrets/db DB_USERNAME=max DB_PASSWORD_FILE=/run/secrets/db DB_DATABASE=shop)" max:word/shop
	is "$(logins /run/secrets/db DB_USER=max DB_PASSWORD=file:///run/secrets/db)" max:word/max
}

@test "a log gives no login" {
	printf '%s\n' started 'GET /?q= db_user=visitor db_password=word db_name=shop' >mounted
	is "$(logins /app/access.log LOG_FILE=/app/access.log)$(logins /app/db.json)" ''
	is "$(logins /app/.env)" visitor:word/shop
	mv mounted home-assistant.log && mkdir mounted && mv home-assistant.log mounted
	is "$(logins /config)" ''
}

@test "a login is found in the usual files, but in none that a visitor can upload" {
	mkdir -p mounted/config
	printf '%s\n' '<?php $CONFIG = [' "'dbname' => 'cloud'," "// 'dbuser' => 'old'," "'dbuser' => 'oc_max'," "'dbpassword' => 'a\\'b'," >mounted/config/config.php
	printf '%s\r\n' "define( 'DB_NAME', 'blog' );" "define( 'DB_USER', 'max' );" "define( 'DB_PASSWORD', 'word' );" >mounted/wp-config.php
	is "$(logins /var/www/html)" "oc_max:a'b/cloud max:word/blog"
	is "$(logins /uploads)$(logins /var/www/html/data)" ''
	rm mounted/wp-config.php
	printf '%s\n' '[mailer]' 'USER = mail' 'PASSWD = a' '[database]' 'NAME = git' 'USER = git' 'PASSWD = `b;c`' >mounted/app.ini
	has "$(logins /etc/gitea)" 'git:b;c/git'
	step='a reference is no password'
	for value in '${DB_PASSWORD}' '"{{ .Env.WORD }}"' '!secret word' "getenv('WORD')" "<%= ENV['WORD'] %>"; do
		printf '%s\n' 'user: max' "password: $value" >mounted/app.ini
		is "$(logins /etc/gitea)" ''
	done
	step='nor behind a link'
	mv mounted/config mounted/app.ini . && ln -s ../config ../app.ini mounted
	is "$(logins /var/www/html)$(logins /etc/gitea)" ''
}

# Start a server, and make its dumps: the role max owns the database shop, and the role guest may read there.
start_server()
{
	[ -x "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | tail -n 1)" ] || skip "PostgreSQL is not installed"
	# shellcheck source=tests/tools/postgres.sh
	. "$src/tests/tools/postgres.sh"
	postgres_make && postgres_start 3>&-
	mkdir bin && printf '%s\n' '#!/bin/sh' 'shift 3; exec "$@"' | install /dev/stdin bin/docker
	export PATH=$PWD/bin:$postgres_bin:$PATH PGHOST=$tmp/pg PGPORT=$postgres_port PGUSER=postgres
	psql -Xq <<-'END'
		CREATE USER max PASSWORD 'it''s'; CREATE USER guest PASSWORD 'guest'; CREATE DATABASE shop OWNER max;
		\connect shop
		SET ROLE max; CREATE TABLE items AS SELECT 'ALTER TABLE t OWNER TO visitor;' AS name; GRANT SELECT ON items TO guest;
	END
	pg_dump shop >shop.sql && pg_dump -Fc shop >shop.dump && pg_dump -C shop >create.sql && pg_dumpall -g >globals.sql
}
clean_up() { [ ! -d "$tmp/pg" ] || postgres_kill; }

# loaded DUMP [NAMED=ROLES...] <PROJECT: load it into a server that has lost all, and then runs $init.
loaded()
{
	psql -Xq -c 'DROP DATABASE IF EXISTS shop' -c 'DROP ROLE IF EXISTS max, guest' -c "${init-}" </dev/null
	call 'load_dump(@ARGV)' "$1" postgresql shop db errors "${@:2}" 2>messages | xargs
}
logs_in() { PGPASSWORD=$2 psql -XqAt -U "$1" shop -c "${3-}" -c 'SELECT count(*) FROM items' 2>&1; }

@test "a role that was made by hand comes back with its password, and its database" {
	start_server
	for file in shop.sql shop.dump create.sql; do
		step=$file
		is "$(container /x DB_USER=max "DB_PASSWORD=it's" | loaded $file)" 'tables 1 made max app absent guest'
		is "$(logs_in max "it's" 'CREATE TABLE later ()')" 1
	done
	step='from a dump of roles'
	is "$(container /x DB_USER=max "DB_PASSWORD=it's" | loaded shop.dump 0=globals.sql)" 'tables 1 taken'
	is "$(logs_in max "it's" 'CREATE TABLE later ()') $(logs_in guest guest)" '1 1'
	step='a namesake with another password, and each kind of hash'
	long=$(printf 'ä%.0s' {1..40})
	for kind in md5 scram-sha-256; do
		psql -Xqc "SET password_encryption = '$kind'; ALTER ROLE max PASSWORD '$long'" && pg_dumpall -g >other.sql
		is "$(container /x DB_USER=max "DB_PASSWORD=$long" | loaded shop.sql 0=other.sql)" 'tables 1 taken'
	done
	is "$(container /x DB_USER=max DB_PASSWORD=own | loaded shop.sql 0=other.sql) $(logs_in max own)" 'tables 1 made max app absent guest 1'
	step='also if another role is the same on both servers'
	is "$(container /x {DB=postgres://max:own,URL=postgres://guest:guest}@db/shop | loaded shop.sql 0=globals.sql) $(logs_in max own)" 'tables 1 taken made max app 1'
	step='a role without tables, and one without a password'
	is "$(container /x URL=postgres://guest:guest@db/shop | loaded shop.sql)" 'tables 1 made max - made guest app'
	is "$(logs_in guest guest)" 1
	step="another server's roles change no password"
	export init="CREATE USER max PASSWORD 'own'"
	is "$(container /x DB_USER=max DB_PASSWORD=stale | loaded shop.sql 0=globals.sql)" 'tables 1 absent guest'
	is "$(logs_in max own)" 1
	is "$(container /x URL=postgres://guest:guest@db/shop | loaded shop.sql 0=globals.sql)" 'tables 1 taken'
	is "$(logs_in max own) $(logs_in guest guest)" '1 1'
	is "$(container /x | loaded shop.sql 1=globals.sql) $(logs_in guest guest)" 'tables 1 taken 1'
}

@test "the database goes to the role that owns most of it" {
	start_server
	psql -Xq shop <<-'END'
		CREATE SCHEMA extra AUTHORIZATION guest;
		SET ROLE max; CREATE FUNCTION add() RETURNS void LANGUAGE plpgsql AS 'BEGIN
		INSERT INTO items VALUES (1); END';
	END
	pg_dump shop >shop.sql
	is "$(container /x DB_USER=max DB_PASSWORD=word | loaded shop.sql)" 'tables 1 made max app made guest -'
	is "$(logs_in max word 'CREATE TABLE later ()')" 1
}

@test "a dump without owners goes to the project's login, but not to one that may only read" {
	start_server
	pg_dump -O shop >shop.sql && pg_dump -O -C shop >create.sql
	for file in shop.sql create.sql; do
		step=$file
		is "$(container /x URL=postgres://max:word@db/shop | loaded $file)" 'tables 1 made max app heir max shop absent guest'
		is "$(logs_in max word 'CREATE TABLE later (); ALTER TABLE items ADD more int')" 1
	done
	step='not to a monitor'
	image=prometheuscommunity/postgres-exporter container /x DATA_SOURCE_NAME=postgres://max:word@db/shop | loaded shop.sql
	has "$(logs_in max word)" 'permission denied'
	step='nor to a second login, beside the administrator or another that it cannot be told from'
	pg_dump -O -x shop >bare.sql
	for user in postgres max; do
		has "$(container /x DB_{USER=$user,PASSWORD=word,NAME=shop} GF_DB_{USER=guest,PASSWORD=guest,NAME=shop} | loaded bare.sql)" 'idle guest'
		has "$(logs_in guest guest)" 'permission denied'
	done
	step="but to the login beside a reader, and to the one that an installer has made"
	container /x {URL=postgres://guest:guest,DB=postgres://max:word}@db/shop | loaded shop.sql
	is "$(logs_in max word 'CREATE TABLE later ()')" 1
	echo 'db_user=max db_password=word db_name=shop' >mounted
	container /app/.env URL=postgres://postgres:word@db/shop | loaded bare.sql
	is "$(logs_in max word 'CREATE TABLE later ()')" 1
	step='also if everybody may read a view, and with the large objects'
	psql -Xq shop -c "CREATE VIEW few AS SELECT 1; GRANT SELECT ON few TO PUBLIC; SELECT lo_from_bytea(7, 'a')" && pg_dump -O shop >public.sql
	has "$(container /x URL=postgres://max:word@db/shop | loaded public.sql)" 'heir max'
	is "$(logs_in max word 'SELECT length(lo_get(7))' | xargs)" '1 1'
	step='not to a reader'
	container /x URL=postgres://guest:guest@db/shop | loaded shop.sql
	has "$(logs_in guest guest 'DELETE FROM items')" 'permission denied'
	step='or to the owner from an init script'
	psql -Xq -c 'DROP DATABASE shop' -c "CREATE USER max PASSWORD 'own'" -c 'CREATE DATABASE shop OWNER max'
	container /x | call 'load_dump(@ARGV)' shop.sql postgresql shop db errors
	is "$(logs_in max own)" 1
}

@test "a login is named if its rights are lost, and only then" {
	start_server
	pg_dump -x shop >bare.sql && pg_dump -O -x shop >ownerless.sql
	is "$(container /x URL=postgres://guest:guest@db/shop | loaded bare.sql)" 'tables 1 made max - made guest app idle guest'
	is "$(container /x URL=postgres://guest:guest@db/shop | loaded bare.sql 1=globals.sql)" 'tables 1 taken idle guest'
	step='an owner has its rights, even if everybody may read'
	psql -Xq shop -c 'GRANT SELECT ON items TO PUBLIC' && pg_dump shop >public.sql
	is "$(container /x URL=postgres://max:word@db/shop | loaded public.sql)" 'tables 1 made max app'
	step='a monitor has its rights from the dump of roles'
	is "$(image=postgres-exporter container /x URL=postgres://guest:guest@db/shop | loaded ownerless.sql 1=globals.sql)" 'tables 1 taken'
}

@test "MariaDB's health check keeps the account that its image has made" {
	mkdir bin && printf '%s\n' '#!/bin/sh' "tee -a '$PWD/sent' | sed -n 's/.*user = .healthcheck.*/REPLACE account;/p'" | install /dev/stdin bin/docker
	PATH=$PWD/bin:$PATH call 'open my $pipe, "<", "/dev/null"; fill_databases({ engine => "mysql", copy => "db", logins => [] },
		{ pipe => $pipe, start => "DROP TABLE global_priv;\n", header => { engine => "mysql", has_all => 1, has_roles => 1 }, targets => [] }, "errors")'
	is "$(grep -E '^(DROP|REPLACE)' sent | xargs)" 'DROP TABLE global_priv; REPLACE account;'
}

@test "another server's dump grants nothing to a role that is there, since MariaDB would make its account for another host without a password" {
	printf 'GRANT ALL PRIVILEGES ON `shop`.* TO `%s`@`localhost`;\n' max guest >users.sql
	is "$(call '*role_names = sub { "max" }; print only_new_roles({ logins => [] }, read_file("users.sql"))')" "$(grep guest users.sql)"
}

@test "no grant makes an account" {
	printf '%s\n' '-- MariaDB dump' '-- Host: db    Database: ' "/*!40101 SET SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;" '-- Dump completed' >users.sql
	has "$(call 'print read_role_dump("users.sql", "mysql")')" "'NO_AUTO_VALUE_ON_ZERO,NO_AUTO_CREATE_USER'"
	has "$(call 'print grant_of(qw(mysql max shop))')" NO_AUTO_CREATE_USER
}

@test "a dump of MariaDB may make an account that the server has" {
	echo "ERROR 1396 (HY000) at line 50: Operation CREATE USER failed for 'root'@'localhost'" >errors
	is "$(call 'print load_errors("errors")')" ''
}

@test "a row does not choose the database of its dump" {
	printf '%s\n' '-- PostgreSQL database dump' '-- Data for Name: posts; Type: TABLE DATA' "INSERT INTO posts VALUES ('" '\connect other' "');" \
		'-- PostgreSQL database dump complete' >shop.sql
	is "$(call 'examine_dump(@ARGV)' shop.sql postgresql shop)" 'whole shop'
}
