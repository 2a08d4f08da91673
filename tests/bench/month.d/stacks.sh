# shellcheck shell=bash disable=SC2016,SC2154 # code for Compose and for the containers
# The Compose projects of the Docker hosts, and their backups. It runs there, after the lab's functions; see in_stacks in estate.sh.

top=/opt/stacks
postgres_data=/var/lib/postgresql/data

# stack DIRECTORY <SERVICES: write a project whose services may join the proxy's network.
stack() {
	mkdir -p "$1"
	{ echo services: && sed 's/^/  /' && echo 'networks: {front: {external: true}}'; } >"$1/compose.yaml"
}

# The image of an application that lists rows from PostgreSQL. Until its next start, /run/stuck makes it fail.
add_client() {
	mkdir pg run
	# shellcheck disable=SC2046 # words
	cp -L "$programs/17/bin/psql" $(ldd "$programs/17/bin/psql" | grep -o '/[^ ]*') pg
	cat >www/cgi-bin/index.cgi <<-'END'
		#!/bin/sh
		rows=$(/pg/ld-* --library-path /pg /pg/psql -XAt -h db -U clerk -c 'SELECT count(*) FROM items' app) && [ ! -e /run/stuck ] || echo 'Status: 500'
		printf 'Content-Type: text/html\n\n%s items\n' "$rows"
	END
}

publish_applications() {
	local name
	for name in notes:1.0.0 login:1.0.0 caddy:2; do publish $name old; done
	layout=add_client publish lists:1.0.0 old
}

# with_postgres DIRECTORY KEYS: the application gets these keys.
with_postgres() {
	stack "$1" <<-END
		app:
		  image: $registry/lists:1.0.0
		  restart: unless-stopped
		  depends_on: [db]
		  environment: {PGPASSWORD: '\${PASSWORD}', PGCONNECT_TIMEOUT: 2}
		  tmpfs: [/run]
		  $2
		db:
		  image: $registry/postgres:15
		  restart: unless-stopped
		  environment: {POSTGRES_USER_FILE: /user, PASSWORD: '\${PASSWORD}'}
		  volumes: ['db:$postgres_data', './user:/user:ro', './init:/docker-entrypoint-initdb.d:ro']
	END
	echo 'volumes: {db: {}}' >>"$1/compose.yaml"
	echo boss >"$1/user"
	install -m 600 /dev/stdin "$1/.env" <<<PASSWORD=lab-only-1
	install -D -m 644 /dev/stdin "$1/init/app.sql" <<-'END'
		\getenv password PASSWORD
		CREATE ROLE clerk LOGIN PASSWORD :'password';
		CREATE DATABASE app OWNER clerk;
		\! echo 'host app clerk all scram-sha-256' >>"$PGDATA/pg_hba.conf"
	END
}

sql_in() { docker exec "$1-db-1" psql -h 127.0.0.1 -XqAt -U clerk -c "$2" app; } # PROJECT STATEMENT

fill_database() { # PROJECT
	await "sql_in $1 SELECT"
	sql_in "$1" 'CREATE TABLE orders (id text); CREATE TABLE items AS SELECT md5(n::text) FROM generate_series(1, 5000) n;
		CREATE TABLE loans AS SELECT generate_series(1, 200) AS item'
}

write_checkout() {
	stack login <<<"login: {image: '$registry/login:1.0.0', restart: unless-stopped, networks: [front], volumes: ['./index.cgi:/www/cgi-bin/index.cgi:ro']}"
	printf '%s\n' '#!/bin/sh' '[ "$HTTP_COOKIE" = in ] || echo "Status: 401"' 'echo "Content-Type: text/plain"; echo' | install /dev/stdin login/index.cgi
	stack notes <<-END
		app:
		  image: $registry/notes:\${TAG}
		  restart: unless-stopped
		  networks: [front]
		  volumes: [./data:/data]
	END
	echo TAG=1.0.0 >notes/.env
	with_postgres library 'networks: [default, front]'
	stack proxy <<-END
		caddy:
		  image: $registry/caddy:2
		  restart: unless-stopped
		  entrypoint: [/bin/caddy, run, --config, /Caddyfile]
		  networks: [front]
		  ports: ['80:80']
		  tmpfs: [/.config, /.local]
		  volumes: ['/usr/local/bin/caddy:/bin/caddy:ro', './Caddyfile:/Caddyfile:ro', '/usr/lib:/usr/lib:ro', '/usr/lib64:/usr/lib64:ro']
	END
	cat >proxy/Caddyfile <<-'END'
		http://notes.example {
		  reverse_proxy notes-app-1:8080
		}
		http://library.example {
		  forward_auth login-login-1:8080 {
		    uri /
		  }
		  reverse_proxy library-app-1:8080
		}
	END
	printf '%s\n' /library/.env data/ >.gitignore
}

# The checkout belongs to max, who has left unfinished work in it.
start_checkout() {
	local name
	mkdir "$top"
	(cd "$top" && write_checkout)
	put_under_git
	echo 'half done' | as_max tee "$top/draft"
	for name in login notes library proxy; do up "$top/$name"; done
	fill_database library
}

start_forum() {
	with_postgres /srv/forum "ports: ['8081:8080']"
	up /srv/forum
	fill_database forum
}

# set_up_backup PASSWORD PATH...: the script passes its arguments to pg_dump. The databases are only in their dumps.
set_up_backup() {
	install -m 600 /dev/stdin /root/restic-password <<<"$1"
	install -d -m 700 /var/backups/dumps
	install /dev/stdin /usr/local/bin/nightly-backup <<-END
		#!/bin/sh -e
		export RESTIC_REPOSITORY=sftp:store@store1:$HOSTNAME
		export RESTIC_PASSWORD_FILE=/root/restic-password
		for db in \$(docker ps -f name=-db-1 --format '{{.Names}}'); do
		  docker exec \$db pg_dump -U boss "\$@" app >/var/backups/dumps/\${db%-db-1}.sql
		done
		restic -q backup ${*:2} /var/backups/dumps /var/lib/docker/volumes --exclude '*_db'
	END
	ssh-keyscan store1 >/root/.ssh/known_hosts
	RESTIC_PASSWORD=$1 restic -q -r "sftp:store@store1:$HOSTNAME" init
}

# push_edit FILE SCRIPT: a colleague edits the file with sed on a laptop, and pushes that.
push_edit() {
	cd "$laptop" || return
	as_max git pull -q
	as_max sed -i "$2" "$1"
	as_max git commit -qam "Edit $1"
	as_max git push -q
}
