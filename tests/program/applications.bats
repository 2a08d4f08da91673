#!/usr/bin/env bats
# Applications are derived from the findings of a host, and shown alike by `get`, the cockpit and MCP.

load ../tools/case.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" mcp; }
sample() { cat >"$tmp/web1/$1.out"; }

# screen LINE...: run this script from the table, and print the last screen.
screen()
{
	printf '%s\n' 'wait-for web1' "wait-for ${role:-operator}" 'type :apps' 'key enter' 'wait-for Applications' "$@" "save-screen $tmp/screen" >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 80x24 ${role:+--read-only} && cat "$tmp/screen"
}

# shop_db STATUS STATE RESULT: the database's container, and what the site answers.
shop_db()
{
	printf '%-14s %-14s %-28s %-7s %s\n' 'CONTAINER ID' IMAGE STATUS PORTS NAMES a1 shop:2.1 'Up 3 weeks' '' shop a2 postgres:17 "$1" '' shop-db \
		a3 traefik:v3 'Up 3 weeks' '' front a4 redis:8 'Up 3 weeks' '' lonely | sample containers.docker
	sample services.host <<-END
		{"name": "https://shop.example/", "container": "front", "proxy": "front", "backend": "shop", "inner": "shop:80/inside", "upstream": "shop:80", $3}
		{"name": "shop:80/inside", "container": "shop", "project": "shop", $3}
		{"name": "postfix:25", "unit": "postfix.service"}
		{"name": "sshd:22", "unit": "ssh.service"}
		{"container_name": "shop", "state": "running", "needs": "shop-db"}
		{"container_name": "shop-db", "state": "$2", "database": "1"}
		{"container_name": "front", "state": "running"}
	END
}

setup()
{
	start_case
	mkdir -p "$tmp/web1" "$tmp/ops/checks" "$tmp/ops/runbooks"
	cd "$tmp/ops"
	git init -q -b main
	for name in backup-coverage compose containers image-updates reachable services; do
		cp -r "$src/checks/$name" checks
		cp "$src/runbooks/$name.md" runbooks
	done
	chmod -R u+w .
	echo 'rules: [{name: all, action: approve}]' >policy.yml
	cat >fleet.yml <<-END
		estate: shop
		sweep: {every: 1d}
		hosts:
		  web1: {transport: replay, replay: $tmp/web1, tags: [linux, containers, compose], params: {image_wait_days: 0, compose_projects: [shop]}}
	END
	git add -A
	git commit -qm shop

	for name in containers.{podman,died,restarted,podman_inspect,docker_inspect,usage}; do echo absent >"$tmp/web1/$name.rc"; done
	sample containers.ended </dev/null
	sample services.bastion </dev/null
	echo /run/opsdeck-listeners | sample services.listeners
	echo '[{"Name": "shop", "Status": "running(2)", "ConfigFiles": "/srv/shop/compose.yaml"}]' | sample compose.projects
	printf '{"Name": "%s", "State": "running", "Project": "shop", "Service": "%s"}\n' shop web shop-db db | sample compose.containers@shop
	echo '{"name": "shop", "directory": "/srv/shop", "image": "shop:2.1", "repository": "shop", "tag": "2.1", "in": ["compose.yaml"], "answer": {"version": "2.1",
		"candidates": [{"tag": "2.2", "version": "2.2", "seen": "1", "verb": "update", "class": "minor", "digest": "sha256:'"$(printf %064d 1)"'"}]}}' |
		tr -d '\n' | sample image-updates.images
	printf '%s\n' type=data searched=1 'name=volume shop_rows' paths=/var/lib/docker/volumes/shop_rows/_data containers=shop-db disks=sda files=9 oldest=1 '' \
		type=host | sample backup-coverage.data
	shop_db 'Up 3 weeks' running '"result": "answered", "text": "HTTP 200", "ms": "31"'
	sweep
	adopt >/dev/null
	sweep
}

break_database()
{
	shop_db 'Exited (1) 2 minutes ago' exited '"result": "error", "text": "HTTP 502"'
	sweep
	sweep
}

@test "a project, a single container and a unit are applications" {
	is "$("$opsdeck" get apps --csv | cut -d , -f 3 | tr -d '"' | xargs)" 'name shop front lonely postfix.service'
	has "$("$opsdeck" get apps --filter shop.example | xargs)" 'suggestion web1 | shop shop.example none 2.2 volume shop_rows: in no backup'
	has "$(screen 'type /shop.example' 'key enter' 'key enter')" 'not all of its data is saved'
	has "$("$opsdeck" get apps --filter lonely)" 'running; not probed'
}

@test "the page has every part, and is found by its name or its site" {
	page=$("$opsdeck" get apps shop | tr -s ' ')
	for row in 'Project /srv/shop' 'Site https://shop.example/ HTTP 200' 'Port shop:80/inside' 'Container shop running' 'Container shop-db running' \
		'Backup volume shop_rows in no backup' 'Update shop 2.1 → 2.2 (minor) can be updated' 'Proxy front running'; do
		has "$page" "$row"
	done
	for name in web1/shop shop.example https://shop.example/cart; do is "$("$opsdeck" get apps "$name" | tr -s ' ')" "$page"; done
	has "$("$opsdeck" get apps front | tr -s ' ')" 'Proxy of https://shop.example/'
	refused 2 'no application is called "shop.exam"' "$opsdeck" get apps shop.exam
	refused 2 'only the view apps takes a name' "$opsdeck" get fleet shop
}

@test "a broken site is a problem of its application, and not of its proxy" {
	break_database
	has "$("$opsdeck" get apps | xargs)" 'crit web1 | shop shop.example none 2.2 HTTP 502; its container shop is up, and its database shop-db has stopped'
	has "$("$opsdeck" get apps --filter front | xargs)" 'ok web1 | front'
	has "$(screen redraw | tr -s ' ')" 'web1 shop HTTP 502; its container shop is up, and its d'
	has "$(screen 'key enter' 'wait-for Application  shop')" '↳ its container shop is up, and its database shop-db has stopped'
	has "$(screen 'key p' | tr -s ' ')" 't start container shop-db on web1'
	has "$(tool view '{"name": "shop.example"}')" 'has stopped (host: web1, check: services, item: https://shop.example/)'
}

@test "no application is ok while its host is down" {
	echo 'no route' >"$tmp/web1/unreachable"
	sweep
	sweep
	lacks "$("$opsdeck" get apps)$("$opsdeck" get apps shop)" 'ok '
	has "$("$opsdeck" get apps)" 'its host is down'
}

@test "a dead host's project that runs elsewhere says where, and is not recovered again" {
	echo 'no route' >"$tmp/web1/unreachable"
	sweep
	sweep
	has "$(screen 'key end p')" 'recover all'
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1], isolation_level=None).execute(sys.argv[2], sys.argv[3:])' "$(find "$tmp" -name store.db)" \
		'INSERT INTO meta(name, value) VALUES(?, ?)' opsdeck_moved '[{"directory": "/srv/shop", "from": "web1", "to": "web2"}]'
	has "$("$opsdeck" get apps)" 'runs on web2 now'
	lacks "$(screen 'key end p')" recover
}

@test "an application's backup stays as it was last seen while its host is down" {
	mkdir checks/copies
	cp runbooks/compose.md runbooks/copies.md
	cat >checks/copies/check.yml <<-'END'
		{title: Copies, about: A row like that of a drill., applies: everywhere, view: backups, commands: {list: {argv: [/usr/bin/true], read: lines}},
		 facts: '{}', items: '[{name: "a copy", hidden: {project: "shop"}} + ok("restored")]', ok: '"fine"'}
	END
	echo one | sample copies.list
	commit_and_accept
	sweep
	has "$("$opsdeck" get apps shop)" 'a copy'
	echo 'no route' >"$tmp/web1/unreachable"
	sweep
	sweep
	has "$("$opsdeck" get apps --csv)" '"unreachable","web1","shop","shop.example","none"'
}

@test "no application is ok while its sites cannot be probed" {
	echo 1 >"$tmp/web1/services.host.rc"
	sweep
	sweep
	lacks "$("$opsdeck" get apps)" 'ok '
	has "$("$opsdeck" get apps shop | tr -s ' ')" 'unknown | Check services'
}

@test "a site that is gone stays a problem of its application" {
	sed -i /shop/d "$tmp/web1/services.host.out"
	sweep
	sweep
	has "$("$opsdeck" get apps | xargs)" 'crit web1 | shop shop.example'
	has "$("$opsdeck" get apps | xargs)" 'ok web1 | front'
}

@test "two checks may disagree about a container's project" {
	sed -i 's/"project": "shop"/"project": "renamed"/' "$tmp/web1/services.host.out"
	sweep
	lacks "$("$opsdeck" get apps)" renamed
}

@test "of two applications on one domain, the longer URL is meant" {
	echo '{"name": "https://shop.example/blog/", "container": "front", "backend": "lonely", "result": "answered"}' >>"$tmp/web1/services.host.out"
	sweep
	has "$("$opsdeck" get apps https://shop.example/blog/1)" lonely
	has "$("$opsdeck" get apps shop.example)" shop-db
}

@test "Enter on a container, a site, a volume or an update opens the application at that row" {
	for pair in containers:shop-db services:https://shop.example/ 'backups:volume shop_rows' updates:shop/shop; do
		said=$(screen "type :${pair%%:*}" 'key enter /' "type ${pair#*:}" 'key enter enter')
		has "$said" 'Application  shop on web1'
		has "$said" "${pair#*:} on web1"
	done
}

@test "the menu of a project acts on all of it" {
	said=$(screen 'type /shop.example' 'key enter p' | tr -s ' ')
	for entry in 'u bring up the project /srv/shop' 'r restart all containers of shop' 'e edit /srv/shop/compose.yaml' 'v variable' 'x retire shop'; do
		has "$said" "$entry"
	done
	step='drills, if the catalogue has them'
	lacks "$said" drill
	cp -r --no-preserve=mode "$src/checks/drills" checks && cp "$src/runbooks/drills.md" runbooks
	commit_and_accept
	sweep
	has "$(screen 'type /shop.example' 'key enter p n' 'wait-for turn on drills on web1' 'wait-for Does')" fleet.yml
}

@test "a drifted file is offered a restore, and a drifted container each step once" {
	tree() { printf '%s\n' 'opsdeck-host 1' 'entry public 81a4 0 0 /srv/shop/compose.yaml' "sum $(echo "$1" | sha256sum | cut -c -64) /srv/shop/compose.yaml" \
		"data $(echo "$1" | base64) /srv/shop/compose.yaml" end | sample files.tree; }
	cp -r --no-preserve=mode "$src"/checks/{files,compose-drift} checks
	cp "$src"/runbooks/{files,compose-drift}.md runbooks
	sed -i 's|tags:|watch: [/srv/shop/compose.yaml], tags:|' fleet.yml
	commit_and_accept
	tree 'services: {}'
	echo '{"directory": "/srv/shop", "lines": [], "name": "shop"}' | sample compose-drift.projects
	sweep
	adopt >/dev/null
	sweep
	file=('type /shop.example' 'key enter enter /' 'type compose.yaml' 'key enter end p')
	lacks "$(screen "${file[@]}")" 'drifted files'

	tree 'services: {web: {}}'
	echo '{"directory": "/srv/shop", "lines": ["differs shop-db image"], "name": "shop", "services": {"shop-db": "db"}}' | sample compose-drift.projects
	echo '{"Name": "shop-db", "Project": "shop", "Service": "db"}' | sample compose.members
	sweep
	sweep
	has "$(screen "${file[@]}" | tr -s ' ')" 'r restore all drifted files of web1'
	is "$(screen 'type :containers' 'key enter /' 'type shop-db' 'key enter enter p' | grep -c 'bring up  *the project /srv/shop')" 1
}

@test "a variable goes into the env file that the project was started with" {
	echo '{"Name": "shop", "Project": "shop", "Env": "/srv/base.env,/srv/shop/live.env"}' | sample compose.members
	sweep
	has "$(screen 'type /shop.example' 'key enter p v')" 'Set a variable in /srv/shop/live.env'
}

@test "the menu of a single container has nothing about its checks" {
	echo '{"name": "lonely:80", "container": "lonely", "result": "error", "text": "HTTP 500"}' >>"$tmp/web1/services.host.out"
	sweep
	sweep
	said=$(screen 'type /lonely' 'key enter p')
	has "$said" 'retire'
	lacks "$said" 'watches'
	lacks "$said" 'tls_'
}

@test "the table gives the cause of a failure the room of its figures" {
	has "$(screen)" 'UPDATE'
	break_database
	has "$(screen)" 'HTTP 502; its container shop is up, and its'
}

@test "the file of a site can be edited, and is removed only if nothing else needs it" {
	site='"result": "error", "text": "HTTP 502", "site_file": "/srv/front/shop.conf", "is_alone": "1"'
	shop_db 'Up 3 weeks' running "$site"
	sweep
	said=$(screen 'type /shop.example' 'key enter p' | tr -s ' ')
	has "$said" 'w edit site /srv/front/shop.conf'
	lacks "$said" 'remove site'
}

@test "a site of the host's own nginx is edited, and no restart is offered for a failure elsewhere" {
	echo '{"name": "http://wiki.example/", "unit": "nginx.service", "upstream": "192.0.2.7:80", "result": "error", "text": "HTTP 502",' \
		'"site_file": "/etc/nginx/conf.d/wiki.conf"}' | sample services.host
	sweep
	said=$(screen 'type /wiki.example' 'key enter p' | tr -s ' ')
	has "$said" 'w edit site /etc/nginx/conf.d/wiki.conf, and reload'
	lacks "$said" ' r restart'
}

@test "bad input for a variable or a new project proposes nothing" {
	screen 'type /shop.example' 'key enter p v' 'type two words=1' 'key enter' 'wait-for type NAME=VALUE' \
		'key +' 'type shop' 'key enter' 'wait-for web1 has shop already' \
		'key +' 'type My Wiki' 'key enter' 'wait-for only small letters' \
		'key +' 'type web9:wiki' 'key enter' 'wait-for web9 is not a host with Docker Compose' >/dev/null
	lacks "$("$opsdeck" proposal list)" P-1
}

@test "no project is added if the host cannot be asked for its file" {
	printf '#!/bin/sh\ntouch %s/edited\n' "$tmp" | install /dev/stdin "$tmp/editor"
	has "$(VISUAL=$tmp/editor EDITOR=$tmp/editor screen 'key +' 'type wiki' 'key enter' 'wait-for not proposed')" 'web1 is only watched'
	[ ! -e "$tmp/edited" ]
}

@test "a viewer sees the page, and can change nothing" {
	role=viewer screen 'type /shop.example' 'key enter +' 'wait-for add: this cockpit is read-only' 'key enter' 'wait-for Application  shop' \
		'key e' 'wait-for edit: this cockpit is read-only' 'key s' 'wait-for shell: ' >/dev/null
}

@test "the agent sees the versions of updates and the timeline, but no file of a backup" {
	has "$(tool view '{"view": "updates"}')" 'shop/shop · hosts web1 · from 2.1 · to 2.2 · class minor'
	break_database
	has "$(tool view '{"view": "timeline", "host": "web1"}')" 'crit | web1 · services: https://shop.example/: HTTP 502'
	refused 1 'needs a host' tool view '{"view": "snapshots"}'
	refused 1 'only an operator may list the files' tool view '{"view": "snapshots", "host": "web1", "name": "restic /mnt\nlatest"}'
}
