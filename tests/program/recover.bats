#!/usr/bin/env bats
# What opsdeck-recover finds in a backup, and which dumps it takes. tests/lab/test_recover.sh recovers whole projects.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	cat "$src"/src/host/{images/common,without_rights}.pl "$src"/src/host/drill/{common,sources,tables,dumps,logins,roles}.pl \
		"$src"/src/host/recover/{project,places,databases,frames,main}.pl >program
	cat >config <<-'END'
		{"name": "wiki", "volumes": {"db": {"name": "wiki_db"}, "files": {"name": "wiki_files"}, "share": {"name": "s", "driver_opts": {"type": "nfs"}},
		  "bound": {"name": "b", "driver_opts": {"o": "bind", "device": "/mnt/b/"}}}, "networks": {"proxy": {"name": "proxy", "external": true}},
		 "services": {
		  "db": {"image": "postgres:17", "environment": {"POSTGRES_USER": "app"}, "volumes": [{"type": "volume", "source": "db", "target": "/var/lib/postgresql/data"},
		    {"type": "bind", "source": "/srv/wiki/dumps", "target": "/dumps"}]},
		  "app": {"image": "wiki:1", "volumes": [{"type": "volume", "source": "files", "target": "/files"}, {"type": "volume", "source": "share", "target": "/share"},
		    {"type": "volume", "source": "bound", "target": "/b", "read_only": true}, {"type": "bind", "source": "/srv/wiki/x/../uploads", "target": "/up"}]}}}
	END
}

recover() { perl program "$@" 3>&-; }
# snapshot ID TIME [ROOT...], saved PATH..., dump PATH TIME [SERIES]: add to the list of a backup.
snapshot() { (IFS=$'\t' && echo "snapshot	repo	$1	$2	web1${3:+	${*:3}}") >>listing; }
saved() { printf 'file\t10\t%s\n' "$@" >>listing; }
dump() { printf 'file\t10\t%s\t%s\t%s\n' "$1" "$2" "${3-$1}" >>listing; }
place_of() { recover find listing "$@" | cut -f 2,5 | xargs; }
dumps() { recover dumps "${known-}" listing /srv/wiki db "${1-}" config | cut -f 8 | xargs; }

# in_steps CODE: run it after the scripts of the steps that restore and start a project.
in_steps()
{
	printf '%s\n' '#!/bin/sh' "exec perl '$PWD/program' \"\$@\"" | install /dev/stdin opsdeck-recover
	cat "$src"/src/host/runner/boundary.sh "$src"/steps/{datasets,parts,volumes,compose_send,compose_receive,compose_start,backup_storage,backup_recover}.sh - <<<"$1" >steps
	env var="${var-}" lib="$PWD" dir="$PWD/job" index="$PWD" scratch="$PWD" object=/srv/wiki no_links=/proc/self tab=$'\t' p_media= p_volumes=/volumes p_databases="${databases-}" sh -efu steps 3>&-
}

# loaded_dumps [PATH]: print what becomes of each dump that is restored. Only wiki-3.sql is cut off. A file of a dump's name has more of its
# lines, and $files is the time of the server's saved files.
loaded_dumps()
{
	chmod 755 .
	mkdir -p job && echo db >services && : >parts && : >notes
	in_steps 'p_dumps='"${1-}"' service_images= files='"${files-}"'
		refuse() { echo "refused: $1"; exit; }
		described() { "$lib/opsdeck-recover" describe config | sed -n "/^server/s/^$1.//p"; }
		find_saved_part() { found=${files:+x${tab}x$tab$files}; }
		restore_found() {
			saved=$(echo "$found" | cut -f 5) time=1 place=$PWD/restored
			{ grep -s cluster "${saved##*/}" || echo "-- PostgreSQL database dump" && { cat "${saved##*/}" 2>/dev/null || true; among "*-3.sql" "$saved" || echo "-- PostgreSQL database dump complete"; }; } |
				install -m 644 /dev/stdin restored
		}
		restore_data
		grep -v ^initial notes | cut -f 1,2,6 | sed "s/\tdb//"' | xargs
}

# targets NAME+NAME [PATH]: print what becomes of the dumps if the server had these databases.
targets()
{
	databases=/volumes/wiki_db/_data=$1 loaded_dumps "${2-}" >/dev/null
	awk -F '\t' '{ sub(/\/.*\//, "") } $1 == "dump" { print $4 "=" $6; next } $1 != "initial" { print $1 ":" $NF }' notes | paste -sd ' '
}

# load_with CODE [DATABASE]: load dump.sql with a client that ends in this code. The server has one database and one table.
load_with()
{
	mkdir -p bin && : >queries
	printf '%s\n' '#!/bin/sh' 'input=$(tee -a queries)' "case \$input in *'SELECT 1;') echo 1 ;; *SELECT*) echo app ;; --*) $1 ;; '') echo '${schema-}' ;; esac" | install /dev/stdin bin/docker
	sed "s|^\$ENV{PATH} = '|*is_listening = sub { 1 }; &$PWD/bin:|" program >loader
	perl loader load dump.sql postgresql "${2-app}" db errors <<<'[]' 2>/dev/null 3>&- | xargs | grep . || echo failed
}

@test "a project's mounts are paths and volumes of this host" {
	is "$(recover describe config | grep -v ^image | tr '\t' ' ')" "mount app wiki_files true /files
mount app /mnt/b false /b
mount app /srv/wiki/uploads true /up
mount db wiki_db true /var/lib/postgresql/data
mount db /srv/wiki/dumps true /dumps
server db postgresql wiki_db -
network proxy"
}

@test "the newest series counts that has the path, unless it has only a small part" {
	snapshot old 1 /srv && saved /srv/wiki/{a,b,c,d,e}
	snapshot new 2 /srv/wiki && saved /srv/wiki/{a,b,c,d,e}
	snapshot part 3 /srv/wiki/a && saved /srv/wiki/a
	is "$(place_of /srv/wiki /wiki)" 'new /srv/wiki'
}

@test "a relative path is found, but no other directory of its name" {
	snapshot dot 1 /srv/wiki && saved /compose.yaml /data/a
	snapshot borg 1 && saved /shop/compose.yaml /data/other
	snapshot whole 1 /srv/blog /data && saved /srv/blog/compose.yaml /data/other /var/www/blog/index
	is "$(place_of /srv/wiki /wiki) $(place_of /srv/wiki/data /wiki/data)" 'dot / dot /data'
	is "$(place_of /srv/shop /shop)" 'borg /shop'
	is "$(place_of /srv/shop/data /shop/data)$(place_of /srv/blog/data /blog/data)" ''
}

@test "a larger directory with the end of a path is not taken for it" {
	snapshot borg 1 && saved /opt/stacks/media/compose.yaml /media/{a,b,c,d,e}
	is "$(place_of /opt/stacks/media /media)" 'borg /opt/stacks/media'
}

@test "an upload with the name of a volume is not taken for it" {
	snapshot s 1 /var && saved /var/lib/docker/volumes/cloud/_data/volumes/{wiki_db,unsaved}/_data/{a,b,c,d,e} /var/lib/docker/volumes/wiki_db/_data/file
	is "$(place_of /var/lib/docker/volumes/wiki_db/_data /wiki_db/_data)" 's /var/lib/docker/volumes/wiki_db/_data'
	is "$(place_of /var/lib/docker/volumes/unsaved/_data /unsaved/_data)" ''
}

@test "a dump that a visitor may have uploaded is loaded only if the operator names it" {
	snapshot s 1 /srv /var && saved /srv/{wiki,wiki-test,cloud}/compose.yaml
	dump /srv/wiki/uploads/wiki.sql 9
	dump /var/lib/docker/volumes/wiki_files/_data/wiki.sql 9
	dump /var/lib/docker/volumes/other/_data/wiki.sql 9
	dump /srv/cloud/files/wiki.sql 9
	dump /var/backups/wiki-test.sql 8
	dump /var/backups/wiki.sql 5
	dump /srv/wiki/dumps/all.sql 6
	is "$(dumps)" '/srv/wiki/dumps/all.sql /var/backups/wiki.sql'
	is "$(dumps /srv/wiki/uploads/wiki.sql)" /srv/wiki/uploads/wiki.sql
	is "$(dumps none)" ''
}

@test "a dump in the application's own data is named, and loaded from a declared directory" {
	snapshot s 1 /srv /var && saved /srv/{wiki,cloud}/compose.yaml
	dump /srv/cloud/files/wiki.sql 9
	dump /srv/wiki/uploads/backups/wiki.sql 8
	is "$(loaded_dumps)" 'doubted /srv/wiki/uploads/backups/wiki.sql'
	is "$(loaded_dumps '/srv/wiki/uploads/backups/*,/srv/wiki/lost/*')" 'dump /srv/wiki/uploads/backups/wiki.sql'
}

@test "an older dump stands in for one that is cut off, and any can be named" {
	snapshot s 1 /var/backups && saved /var/backups/export
	for day in 1 2 3; do dump /var/backups/wiki-$day.sql $day /var/backups/wiki; done
	is "$(loaded_dumps)" 'cut /var/backups/wiki-3.sql dump /var/backups/wiki-2.sql'
	is "$(loaded_dumps /var/backups/wiki-1.sql)" 'dump /var/backups/wiki-1.sql'
	is "$(loaded_dumps /var/backups/export)" 'dump /var/backups/export'
	is "$(loaded_dumps /var/backups/typo.sql)" 'refused: dump-not-saved'
}

@test "the data in a volume without a name is set aside like any other" {
	mkdir volume && echo newer >volume/file
	is "$(in_steps 'path_of() { [ "$1" != 0a1b ] || echo "$PWD/volume"; }; present_mounts() { printf "db\t0a1b\t/data\ttrue\n"; }
		foreign_mounts() { :; }; need_placeable() { :; }; placing_state db:/data')" 'replaces db:/data'
}

@test "the files of a project go to root before their owner can reach them" {
	[ "$(id -u)" = 0 ] || skip 'it needs root'
	mkdir -p job sets/{1,2} store/1.1 srv && touch store/1.1/compose.yaml && chown -R 2345 store/1.1
	printf '%s\t%s\n' "$PWD/store/1.1" "$PWD/srv/wiki" | tee sets/1/parts >sets/2/parts
	echo "$PWD/srv/wiki" >job/names && echo 2 >job/former && echo "$PWD/srv/wiki/compose.yaml" >files
	is "$(in_steps 'id=1 data_index=$PWD/sets object=$PWD/srv/wiki
		fact() { :; }
		may_obey() { [ "$(stat -c %u "$1")" = 0 ]; }
		exchange() { stat -c %u store/1.1 store/1.1/compose.yaml; }
		put_in_place paths' | xargs)" '0 0'
}

@test "a link among the files of a project leads to the saved file, and never to one of this host" {
	mkdir -p store/1.1 root && ln -s ../.env store/1.1/.env && ln -s /etc/shadow store/1.1/secret.env && ln -s loop store/1.1/loop
	ln -s /etc/ssh store/1.1/ssh && ln -s ssh/../shadow store/1.1/around
	printf '%s\t%s\n' "$PWD/store/1.1" /srv/wiki >parts
	add_file() { in_steps 'root=$PWD/root; refuse() { echo "refused: $1" >&2; exit 3; }; find_saved_part() { found=yes; }
		restore_found() { place=$PWD/store/1.2; echo "saved $1" >"$place"; }; add_saved_file /srv/wiki/'"$1" 2>&1; }
	add_file .env
	is "$(cat root/srv/wiki/.env files | xargs)" 'saved /srv/.env /srv/.env'
	is "$(add_file secret.env)" 'refused: not-saved'
	is "$(add_file loop), $(add_file around)" 'refused: saved-file-unusable, refused: saved-file-unusable'
}

@test "the databases of a server that its dump lacks are named" {
	snapshot s 1 /var/backups && dump /var/backups/wiki-1.sql 1
	is "$(databases=/volumes/wiki_db/_data=app+stats,/volumes/other/_data=mail loaded_dumps)" 'dump /var/backups/wiki-1.sql no-database'
	is "$(grep ^no-database notes | xargs)" 'no-database db stats'
}

@test "a mount behind a restored link gets the link's target, but none of the system" {
	mkdir -p store/1.1/real && ln -s /mnt/ssd store/1.1/ssd && ln -s real store/1.1/data && ln -s data store/1.1/twice
	ln -s /etc/ssh store/1.1/keys && ln -s / store/1.1/top && ln -s loop store/1.1/loop && ln -s keys/.. store/1.1/around
	printf '%s\t%s\n' "$PWD/store/1.1" /srv/wiki >parts
	behind() { in_steps 'refuse() { echo "$1"; exit; }; is_barred() { false; }; is_login_home() { false; }
		for name in '"$*"'; do (behind_links "$name"); done' | xargs; }
	is "$(behind /srv/wiki/{ssd/db,twice/a,real} /data wiki_db db:/data)" '/mnt/ssd/db /srv/wiki/real/a /srv/wiki/real /data wiki_db db:/data'
	is "$(behind /srv/wiki/{keys,top,top/etc,loop,around})" 'saved-link saved-link saved-link saved-link saved-link'
}

@test "a link of this host leads to the data only if no other account can change it" {
	[ "$(id -u)" = 0 ] || skip 'it needs root'
	chmod 755 . && mkdir -m 755 app disk disk/data home && chown 2345 disk/data home && : >parts
	ln -s disk linked && ln -s ../disk/data app/data && ln -s ../disk/data home/data && ln -s ../home/data app/twice && ln -s /etc/ssh app/keys
	ln -s . home/self
	behind() { in_steps ". '$src/src/host/is_trusted.sh'"'; read_admin_groups() { admin_groups=; }; is_system_path() { among "/etc/*" "$1"; }
		refuse() { echo "$1"; exit; }; object=$PWD/linked index=$PWD
		for name in '"$*"'; do (name=$(behind_links "$PWD/$name"); need_no_link "$name"; echo "${name#"$PWD"/}"); done' | xargs; }
	is "$(behind app/data linked/data)" 'disk/data disk/data'
	is "$(behind home/data home/self app/twice app/keys)" 'link-not-followed link-not-followed link-not-followed link-not-followed'
	step='the start checks the link again'
	start() { in_steps ". '$src/steps/compose_start.sh'"'; p_data=1; refuse() { echo "$1"; exit; }; find_fetched() { index=$PWD; }
		for name in check_project containers refuse_shared_name placing_state wanted_names; do eval "$name() { :; }"; done; start_state' | sed 1d; }
	touch about options
	is "$(start)" ''
	ln -sfn ../disk app/data
	is "$(start)" link-changed
}

@test "a dump that names no database goes into the one that the server had" {
	snapshot s 1 /var/backups && dump /var/backups/wiki.sql 1
	is "$(targets made), $(targets made+wiki), $(targets stats+app), $(targets '')" \
		'made=wiki.sql, wiki=wiki.sql no-database:made, app=wiki.sql no-database:stats, app=wiki.sql'
	step="it goes into none that the server lacked, unless the operator names it"
	is "$(files=1 targets made+stats)" 'unused:wiki.sql files-only:db'
	is "$(targets made+stats /var/backups/wiki.sql)" 'app=wiki.sql no-database:made no-database:stats'
}

@test "each database gets the dump that a drill gives it" {
	snapshot s 1 /b && dump /b/app-2027.sql 1 && dump /b/stats_2027.sql 2 && dump /b/other.sql 3
	is "$(targets app+stats)" 'stats=stats_2027.sql app=app-2027.sql'
	is "$(targets app /b/other.sql,/b/stats_2027.sql)" 'app=other.sql stats_2027=stats_2027.sql'
	step='a guess does not take its place'
	dump /b/wiki-app.sql 4 && dump /b/wiki-test.sql 5
	is "$(targets app+mail)" 'unused:wiki-test.sql app=wiki-app.sql unused:app-2027.sql no-database:mail'
}

@test "a dump of the whole server needs no dump of roles" {
	snapshot s 1 /b && dump /b/wiki-all.sql 3 && dump /b/wiki-globals.sql 2
	printf '%s\n' '-- PostgreSQL database cluster dump' '-- PostgreSQL database cluster dump complete' >wiki-globals.sql
	dump /b/wiki-roles.sql 1 && cp wiki-globals.sql wiki-roles.sql
	is "$(loaded_dumps | grep -o ' roles ')" ' roles '
	sed '1a\\\connect app' wiki-globals.sql >wiki-all.sql
	is "$(loaded_dumps)" 'dump /b/wiki-all.sql has-roles'
}

@test "a dump that makes its databases stands only for those" {
	snapshot s 1 /b && dump /b/wiki-a.sql 3 && dump /b/wiki-b.sql 2
	printf '%s\r\n' '\connect app' '\connect app' >wiki-a.sql
	printf '%s\n' "\\connect -reuse-previous=on \"dbname='my-stats'\"" >wiki-b.sql
	is "$(targets app+my-stats+mail)" 'app=wiki-a.sql my-stats=wiki-b.sql no-database:mail'
	printf '%s\n' '\connect "Mail"' >>wiki-b.sql
	is "$(targets app+my-stats+Mail+new)" 'app=wiki-a.sql *=wiki-b.sql no-database:new'
}

@test "of several dumps that are named after nothing, none is guessed" {
	snapshot s 1 /b && dump /b/daily/pages.dump 1 && dump /b/weekly/pages.dump 1
	has "$(targets '')" app=pages.dump
	dump /b/household.dump 2
	is "$(targets '' | tr ' ' '\n' | sort -u | xargs)" 'doubted:household.dump doubted:pages.dump'
	has "$(targets pages)" pages=pages.dump
}

@test "the project's variables name the database of a server that was never seen" {
	snapshot s 1 /b && dump /b/pages.dump 1 && dump /b/household.dump 2
	sed -i 's|"POSTGRES_USER": "app"||; s|"wiki:1",|& "environment": {"DSN": "pgsql:host=db;dbname=pages", "REDIS_DB": "0", "UNSET": null},|' config
	is "$(targets '')" pages=pages.dump
	dump /b/wiki.sql 3
	is "$(targets '')" 'pages=wiki.sql unused:pages.dump'
}

@test "the variables of another server, or of a monitor, take no dump from the server's own database" {
	snapshot s 1 /b && dump /b/wiki-postgres.sql 1
	cp config plain
	for variable in '"INFLUXDB_DATABASE": "wiki"' '"MONGO_DB_NAME": "wiki"' '"DSN": "postgresql://monitor:word@db/postgres"' \
		'"DATABASE": "postgresql"' '"CREATE_DATABASE": "true"'; do
		step=$variable
		sed "s|\"wiki:1\",|& \"environment\": {$variable},|" plain >config
		is "$(targets '')" app=wiki-postgres.sql
		sed -i 's|"POSTGRES_USER": "app"||' config
		is "$(targets '')" postgres=wiki-postgres.sql
	done
	step='two servers'
	sed 's|"services": {|& "more": {"image": "postgres:17", "environment": {"POSTGRES_DB": "stats"}, "volumes": [{"type": "volume", "target": "/var/lib/postgresql"}]},|' plain >config
	dump /b/wiki-app.sql 1 && dump /b/wiki-stats.sql 1
	is "$(dumps)" /b/wiki-app.sql
}

@test "a recovery that finds only doubtful dumps says how to take one" {
	printf 'doubted\t/b/%s.dump\n' pages household >notes && : >names
	is "$(in_steps 'path=$object p_from= listing=/dev/null; refuse() { echo "$@"; exit; }
		for name in find_definition find_images restore_data; do eval "$name() { :; }"; done; fetch_project')" 'only-doubted-dumps file=/b/pages.dump'
}

@test "a dump of roles goes with the others, and takes the place of none" {
	snapshot s 1 /b && saved /srv/{wiki,shop}/compose.yaml && dump /b/all.sql 1 && dump /b/globals.sql 2 && dump /b/shop-roles.sql 2
	echo '-- PostgreSQL database cluster dump' | tee globals.sql shop-roles.sql wiki-roles.sql >accounts.sql
	roles() { targets app "${1-}" >/dev/null && awk '{ sub(/\/.*\//, "") } /^dump/ { print $6 } /^roles/ { print $5 "=" $3 }' notes | xargs; }
	is "$(roles)" 'all.sql globals.sql=0'
	dump /b/wiki-roles.sql 3 && dump /b/accounts.sql 1 && dump /b/app.sql 1
	is "$(roles)" 'app.sql wiki-roles.sql=1'
	is "$(roles /b/accounts.sql,/b/all.sql)" 'all.sql accounts.sql=2'
	step='no visitor can bring roles'
	: >listing && snapshot s 1 /b /srv && dump /b/wiki.sql 1 && dump /srv/wiki/uploads/wiki-roles.sql 2
	is "$(roles)" wiki.sql
}

@test "a dump is not taken for a database that it lacks" {
	chmod 755 .
	examined() { printf '%b\n' "${@:3}" >dump.sql && recover examine dump.sql "$1" "$2"; }
	is "$(examined postgresql app '-- PostgreSQL database cluster dump' 'CREATE ROLE max;' '-- PostgreSQL database cluster dump complete')" roles
	is "$(examined mysql app '-- MariaDB dump' '-- Host: db    Database: ' 'CREATE USER `max`@`%`;' '-- Dump completed')" roles
	is "$(examined postgresql app '-- PostgreSQL database cluster dump' '\\connect a' '\\connect b' '-- PostgreSQL database cluster dump complete')" 'whole * a b +roles'
	is "$(examined postgresql - '-- PostgreSQL database dump' '-- PostgreSQL database dump complete')" 'whole -'
	is "$(examined mysql app '-- MySQL dump' '-- Host: db    Database: my app' '-- Dump completed')" 'whole -'
	is "$(examined mysql app '-- MySQL dump' '-- Current Database: `stats`' '-- Dump completed')" 'whole stats'
	step='an archive names its database'
	time=$(printf '\\0\\01\\0\\0\\0%.0s' {1..7})
	is "$(examined postgresql app "PGDMP\\01\\016\\0\\04\\010\\01\\01\\01\\0\\0\\0$time\\0\\05\\0\\0\\0pages")" 'whole pages'
	is "$(examined postgresql app "PGDMP\\01\\020\\0\\04\\010\\01\\01$time\\0\\05\\0\\0\\0pages")" 'whole pages'
}

# recovered MOUNT... DATABASE-MOUNT: print the parts that a recovery of the project in ./wiki makes, and the files in them.
recovered()
{
	local mounts
	chmod 755 . && rm -rf store && mkdir -p job store && printf '%s\n' app db >services && : >parts && : >names && : >notes
	mounts=$(for name in "${@:1:$#-1}"; do echo "{\"type\": \"bind\", \"source\": \"$PWD/$name\", \"target\": \"/$name\"}"; done | paste -sd ,)
	cat >config <<-END
		{"name": "wiki", "services": {"app": {"volumes": [$mounts]},
		  "db": {"volumes": [{"type": "bind", "source": "$PWD/${*: -1}", "target": "/var/lib/postgresql/data"}]}}}
	END
	in_steps ". '$src/src/host/is_trusted.sh'; p_media=${media-}"'; object=$PWD/wiki id=1 p_dumps= service_images=
		for name in read_admin_groups open_store need_room; do eval "$name() { admin_groups=; }"; done
		for name in is_system_path has_mount_point; do eval "$name() { false; }"; done
		id() { echo 0; }; store_for() { echo "$PWD/store"; }; refuse() { echo "refused: $1"; exit; }
		extract() {
			cut -f 3 listing | grep "^$4" | while read -r file; do
				printf -- "-- PostgreSQL database dump%s\n" "" " complete" | install -D -m 644 /dev/stdin "$1/files$file"
			done
		}
		restore_data
		grep -vx -- - names; find store -type f -printf "%f\n" | sort' | sed "s|$PWD/||" | xargs
}

@test "a database behind a link gets its dump or its files, but not both" {
	[ "$(id -u)" = 0 ] || skip 'it needs root'
	mkdir wiki && ln -s ../disk/pg wiki/db && ln -s ../disk wiki/files
	snapshot s 1 "$PWD" && saved "$PWD"/disk/{photo,pg/PG_VERSION} && dump "$PWD/wiki.sql" 1
	is "$(recovered wiki/files wiki/db)" 'disk 1.1 photo'
	step='media can name the link or its target'
	mkdir -p disk/pg
	is "$(media=$PWD/disk/pg recovered wiki/db), $(media=$PWD/wiki/db recovered wiki/db)" ', '
}

@test "a project whose directory is a link gets the data in it, whatever its name" {
	[ "$(id -u)" = 0 ] || skip 'it needs root'
	mkdir -p disk/wiki/{db,photos} && touch disk/wiki/photos/new && ln -s disk/wiki wiki
	snapshot s 1 "$PWD" && saved "$PWD"/disk/wiki/{db/PG_VERSION,photos/old}
	is "$(recovered wiki/photos wiki/db)" 'disk/wiki/db disk/wiki/photos PG_VERSION old'
}

@test "of the copies under a link and under its target, the newer is restored" {
	newer() { in_steps 'find_saved_part() { found=; [ "$1" = - ] || found=$1${tab}x$tab$1; }; find_saved_mount '"$1 $2"'; echo "${found%%"$tab"*}"'; }
	is "$(newer 9 10) $(newer 10 9) $(newer - 9) $(newer 9 -)" '10 10 9 9'
}

@test "an env file is not shown, whatever its name" {
	mkdir -p sets/1 store/1.1 && printf '%s\t%s\n' "$PWD/store/1.1" /srv/wiki >sets/1/parts
	echo 'networks: {}' >store/1.1/compose.override.yaml
	printf 'services:\r\n  db: {}\r\n' >store/1.1/db.yml
	echo '{"name": "wiki", "include": ["db.yml"]}' >store/1.1/stack.yml
	echo 'DB_PW=sunshine' >store/1.1/app.yml
	printf '%s\n' 'DB_PW: sunshine' 'services: mail' >store/1.1/compose-vars.yaml
	printf '/srv/wiki/%s\n' compose.override.yaml db.yml stack.yml app.yml compose-vars.yaml >files
	install /dev/null opsdeck-images
	is "$(in_steps 'id=1 data_index=$PWD/sets; encode() { :; }; fact() { :; }; is_barred() { false; }; show_definition' | cut -d ' ' -f 5 | xargs)" \
		'compose.override.yaml db.yml stack.yml'
}

@test "a file that Compose misses is found in a directory with a blank" {
	is "$(in_steps 'object="/srv/my wiki" object_word=/srv/my%20wiki
		echo "env file /srv/my wiki/conf/.db.env not found: stat /srv/my wiki/conf/.db.env: no such file or directory" | missing_file')" '/srv/my wiki/conf/.db.env'
}

@test "a dump that is cut off or empty is not whole" {
	chmod 755 .
	{ echo '-- PostgreSQL database dump' && seq 300000; } >cut.sql
	{ cat cut.sql && echo '-- PostgreSQL database dump complete'; } | gzip >whole.gz
	head -c 50000 whole.gz >cut.gz
	: >empty.sql
	is "$(for file in whole.gz cut.sql cut.gz empty.sql; do recover examine $file postgresql app 2>/dev/null; done | xargs)" 'whole app cut cut cut'
	is "$(recover examine whole.gz mysql app)" ''
}

@test "a load counts only if the client has loaded all of the dump" {
	local said
	chmod 755 .
	printf '%s\n' '-- PostgreSQL database dump' '-- PostgreSQL database dump complete' >dump.sql
	is "$(load_with 'echo "ERROR:  role \"max\" does not exist" >&2; exit 1')" 'tables 1 absent max'
	for said in 'exit 137' 'echo "pg_restore: error: no connection to the server" >&2; exit 1' \
		'printf "%s\n" "ERROR:  relation \"users\" does not exist" "Command was: COPY users FROM stdin;" >&2; exit 1'; do
		step=$said
		is "$(load_with "$said")" failed
	done
	step='a database stays as an init script has made it, but for its tables'
	schema=$'CREATE DATABASE app WITH LOCALE = C;\nALTER DATABASE app OWNER TO max;\nCREATE EXTENSION x;' load_with : >/dev/null
	is "$(grep -E '^(CREATE|ALTER)' queries | xargs)" 'CREATE DATABASE app WITH LOCALE = C; ALTER DATABASE app OWNER TO max;'
	step='the tables of an init script do not keep those of a whole server out'
	echo '\connect app' >>dump.sql
	is "$(load_with : '*') $(grep -c 'DROP DATABASE IF EXISTS "app"' queries)" 'tables 1 1'
}

@test "frames keep their streams apart, and a frame that is cut short fails" {
	for size in 0 1 11 12 65536 $((1048576 + 1)); do
		head -c "$size" /dev/urandom >sent
		{ recover write 0 cat sent && recover write 0 echo next; } >stream
		{ recover read sh -c 'cat >copy' && recover read sh -c 'cat >rest'; } < <(cat stream)
		cmp sent copy
		is "$(cat rest)" next
	done
	head -c 100000 stream >short
	recover write 0 sh -c 'echo half; exit 1' >failed || true
	for file in short failed; do
		! recover read cat <$file >/dev/null 2>&1 || fail "$file passes"
	done
}

# in_storages RESTIC BORG CODE: run it on a new host that has the secrets a to m. The repository "declared:r" is its own.
in_storages()
{
	mkdir -p var/secrets && touch var/secrets/{a..m}
	p_restic=$1 p_borg=$2 p_secrets=$(echo {a..m} | tr ' ' ,) p_public=${public-} var=$PWD/var PATH=$PWD/bin:$PATH in_steps '
		may_obey() { true; }; find_repository() { [ "$1" = declared:r ]; }; fact() { echo "$*"; }; refuse() { echo "refused: $1"; exit; }
		'"$3"
}

# ssh only says what it would do, by the real program's reading of its arguments.
mock_ssh()
{
	mkdir bin
	printf 'Host strict\nStrictHostKeyChecking yes\n' >ssh_config
	printf '%s\n' '#!/bin/sh' "real=\"$(command -v ssh) -TF $PWD/ssh_config\"" 'case $* in *" -G "*) exec $real "$@" ;; esac' \
		"\$real -G \"\$@\" | tee settings | awk '/^(user|hostname|port) / { printf \"%s:\", \$2 } END { print \"\" }' >>met" | install /dev/stdin bin/ssh
}

@test "ssh learns the key of a storage only for a repository with a password, and only where it would ask" {
	mock_ssh
	in_storages sftp:a@one:/r,sftp:strict:r,s3:six/r,rest:http:%2F/seven/r declared:r,/mnt/a:b,b@two:r,c@three:r \
		'storages_state >/dev/null; rm var/secrets/g; meet_storages'
	is "$(xargs <met)" 'a:one:22: b:two:22:'
	has "$(cat settings)" 'stricthostkeychecking accept-new'
	step="root's usual keys come first"
	is "$(sed -n 's|^identityfile .*/||p' settings | xargs)" 'id_rsa id_ecdsa id_ed25519 key'
}

@test "a storage can have a port or an IPv6 address, but no name that is an option" {
	mock_ssh
	in_storages sftp:%2F/a@one:23/%2Fr,sftp:%2F/b@_fd00::1_:24/r,sftp:-oProxyCommand:r,sftp:%2F/-oProxyCommand@x/r,sftp:x@-F:r \
		ssh:%2F/c@three:25/.%2Fr,d@_fd00::2_:r,e@my_nas_:r,-F:r,ssh:%2F/-F/r 'storages_state >/dev/null; meet_storages'
	is "$(xargs <met)" 'a:one:23: b:fd00::1:24: c:three:25: d:fd00::2:22: e:my_nas_:22:'
}

@test "the key for a storage lasts until its repository has been read" {
	local first
	keys() { in_storages sftp:one:r two:r "$1"; }
	first=$(keys storages_state)
	keys 'forget_keys /nonexistent'
	is "$(keys storages_state)" "$first"
	step='the review shows only the keys that no step authorizes'
	is "$(public=${first##* } keys show_storages | grep -c -e 'needs-key repository=sftp:one:r' -e ssh-ed25519)" 2
	printf 'unread\tborg root two:r - b\n' >listing
	keys 'forget_keys listing'
	is "$(ls var/storage-keys)" b
	has "$(public=$(awk '{ print $3; exit }' <<<"$first") keys storages_state)" 'refused: storage-key-gone'
}

@test "a repository that cannot be opened is given its cause" {
	local cause said
	in_storages sftp:one:r '' storages_state >/dev/null
	while IFS='|' read -r cause said; do
		printf '%b\n' "$said" 'Fatal: unable to open config file' 'Is there a repository at the following location?' >said
		is "$(in_storages sftp:one:r '' 'why_closed said sftp:one:r' | cut -d ' ' -f 1)" "$cause"
	done <<-'END'
		storage-refuses-key|subprocess ssh: store@one: Permission denied (publickey).
		storage-key-changed|@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\nHost key verification failed.
		storage-key-unknown|Remote: Host key verification failed.
		storage-name-unknown|ssh: Could not resolve hostname one: Name or service not known
		storage-unreachable|ssh: connect to host one port 22: No route to host
		wrong-password|Fatal: wrong password or no key found
		wrong-password|passphrase supplied in BORG_PASSPHRASE, by BORG_PASSCOMMAND or via BORG_PASSPHRASE_FD is incorrect.
		no-repository-there|Fatal: repository does not exist
	END
	step='ssh is asked too'
	printf '%s\n' '#!/bin/sh' 'echo "Host key for one has changed" >&2' | install /dev/stdin var/storage-keys/a/ssh
	echo 'Connection closed by remote host.' >said
	is "$(in_storages sftp:one:r '' 'why_closed said sftp:one:r')" storage-key-changed
}

@test "a storage gives the key of a recovery no shell, and keeps its other keys" {
	printf '%s\n' '#!/bin/sh' 'shift; exec "$@"' | install /dev/stdin opsdeck-as
	on_storage() { in_steps 'var=/v p_account=store p_public=AAAA_b-c; fact() { :; }; old() { echo "$PWD/ssh/keys"; }; '"$1"; }
	on_storage 'p_program=restic admit_apply'
	is "$(sed 's/"[0-9]*"/T/' ssh/keys)" 'restrict,expiry-time=T,command="internal-sftp -R" ssh-ed25519 AAAA/b+c opsdeck-recovery'
	on_storage dismiss_apply
	is "$(ls ssh)" ''
	step='an empty file that was there stays'
	: >ssh/keys
	on_storage 'p_program=restic admit_apply; dismiss_apply'
	is "$(ls ssh) $(grep -c ^restrict ssh/keys)" 'keys 0'
	step='a file with other keys'
	printf 'ssh-rsa AAAA max' >ssh/keys
	on_storage 'object=/~/borg p_program=borg; admit_apply; admit_apply'
	is "$(grep -c '^restrict.*command="borg serve --append-only --restrict-to-repository ./borg"' ssh/keys)" 1
	sed -i 's/opsdeck-recovery/another comment/' ssh/keys
	on_storage dismiss_apply
	is "$(grep -v '^# ended: ' ssh/keys)" 'ssh-rsa AAAA max'
	step='a line that opsdeck has not written'
	echo 'ssh-ed25519 AAAA/b+c max' >>ssh/keys
	on_storage dismiss_apply
	is "$(tail -n 1 ssh/keys)" 'ssh-ed25519 AAAA/b+c max'
	step='root follows no link for another account'
	printf '%s\n' '#!/bin/sh' '[ "$1" = root ] && shift && exec "$@"' | install /dev/stdin opsdeck-as
	mv ssh/keys ssh/root && ln -s root ssh/keys
	on_storage 'may_obey() { :; }; p_program=restic admit_apply'
	lacks "$(grep -v '^#' ssh/root)" restrict
	mv ssh root && mv root/root root/keys && ln -s root ssh
	on_storage 'may_obey() { :; }; p_program=restic admit_apply'
	lacks "$(grep -v '^#' root/keys)" restrict
}

@test "a storage that cannot write keeps its other keys" {
	printf '%s\n' '#!/bin/sh' 'shift; ulimit -f "$(cat limit)"; exec "$@"' | install /dev/stdin opsdeck-as
	on_storage() { in_steps 'var=/v p_account=store p_program=restic; fact() { echo "$1"; }; old() { echo "$PWD/keys"; }; may_obey() { :; }; '"$1"; }
	seq -f 'ssh-rsa AAAA user%g' 200 | tee keys >before
	echo unlimited >limit
	on_storage 'p_public=A admit_apply; p_public=B admit_apply'
	echo 1 >limit
	run on_storage 'p_public=A dismiss_apply'
	is "$(grep -c ^ssh-rsa keys)" 200
	has "$output" cannot-dismiss
	step='a key that is not the last one'
	echo unlimited >limit
	on_storage 'p_public=A dismiss_apply'
	is "$(grep ^restrict keys | awk '{ print $(NF - 1) }')" B
	on_storage 'p_public=B dismiss_apply'
	grep -v '^# ended: ' keys | cmp - before
	step='a line that fits only in part'
	head -c 1000 before | sed '$d' | tee keys >shorter
	echo 2 >limit
	run on_storage 'p_public=A admit_apply'
	has "$output" cannot-admit
	cmp shorter keys
}

@test "a key that root has written is removed although the account cannot see it" {
	[ "$(id -u)" = 0 ] || skip 'it needs root'
	printf '%s\n' '#!/bin/sh' 'uid=2345; [ "$1" != root ] || uid=0; shift; exec setpriv --reuid $uid "$@"' | install /dev/stdin opsdeck-as
	chmod 755 . && mkdir -m 700 ssh
	in_steps 'p_account=store p_public=A p_program=restic; fact() { :; }; old() { echo "$PWD/ssh/keys"; }; may_obey() { :; }; admit_apply; dismiss_apply'
	is "$(ls ssh)" ''
}

@test "the key of a recovery goes into no file that other accounts share" {
	file_among() { in_steps 'var=/v p_account=store; account_entries() { echo store:x:9:9::/home/store:; }; sshd() { echo "authorizedkeysfile '"$1"'"; }; authorized_file'; }
	is "$(file_among '.ssh/authorized_keys /etc/ssh/admin_keys')" /home/store/.ssh/authorized_keys
	is "$(file_among '.ssh/authorized_keys %h/.ssh/authorized_keys2')" /home/store/.ssh/authorized_keys2
	is "$(file_among '/etc/ssh/keys/%u /etc/ssh/admin_keys')" /etc/ssh/keys/store
	is "$(file_among /etc/ssh/admin_keys)" ''
	is "$(file_among none)" ''
}
