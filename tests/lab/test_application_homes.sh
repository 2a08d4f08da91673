#!/usr/bin/env bash
# Applications in the closed home of an administrator, behind an nginx that has its files there too. All is done from the cockpit.
# shellcheck source=tests/lab/applications.sh
. "$(dirname -- "$0")/applications.sh" "$@"

checks=(files compose compose-drift containers services)
host_keys() { [ "$1" != docker1 ] || echo 'tags: [linux, compose, containers], watch: [/etc/hostname]'; }
boundary_of() { printf '%s\n' 'may container restart * engine=* stays=*' 'hash /home/max/old/compose.yaml'; }

home=/home/max sites=/home/max/nginx/data/proxy_host myself='docker1 as myself'
owners() { on docker1 stat -c %U:%G "$@" | sort -u; }
site_status() { on_docker "status_of http://$1.example:8082/"; }

# add DIRECTORY: up to its review.
add()
{
	local service='image: "127.0.0.1:5000/app:1.0.0", environment: ["API_KEY=[secret:board]"], volumes: ["rows:/rows", "./files:/files"]'
	editor_does "echo '{services: {web: {$service}}, volumes: {rows: {}}}' >>\"\$1\""
	select_application nginx
	keys +
	enter 'its name' "$1"
}

estate_make
keep_logins
give_max_his_key
in_estate "$(cat <<-END
	docker network create front
	for name in tasks blog forms wiki; do app \$name | project \$name; done
	start_nginx
	(cd /srv/nginx/data/proxy_host && sed s/blog/forms/g 2.conf >3.conf && sed s/blog/wiki/g 2.conf >4.conf)
	docker rm -f nginx
	mv /srv/nginx $home
	up $home/nginx
	mkdir $home/taken
	install -Dm 644 /dev/stdin $home/old/compose.yaml <<<'services: {web: {image: "127.0.0.1:5000/app:1.0.0"}}'
	chown -R max: $home
	chmod 700 $home
	useradd -m bob
	await '[ "\$(status_of http://forms.example:8082/)" = 200 ]'
END
)"
sweep
estate_adopt
sweep
screen_open max max
screen_wait operator 60

say "a new project belongs to the owner of the home"
add $home/board
screen_wait 'press (space|A)' 60
id=$(deck max proposal list | awk '/add board/ { print $1 }')
review "$id"
lacks "$view" 'NOT BOUND' "the review"
holds "$view" 'a new directory: max:root, 0755' "the review"
holds "$view" 'a new file: max:root, 0600' "the review"
commit "$myself"
same "$(owners $home/board{,/compose.yaml,/.env})" max:root "its files"
nothing_is_wrong "adding"

say "a deployment that replaces no container leaves no edits pending"
editor_does "echo '# a comment' >>\"\$1\""
select_application board
keys e
commit "$myself"
id=$(propose <<<"{compose: $home/board, do: up, host: docker1, title: Up, reason: A test.}")
review "$id"
lacks "$view" 'may have changed' "the next review"
on docker1 touch $home/board/compose.yaml
id=$(propose <<<"{compose: $home/board, do: up, stays: 5s, host: docker1, title: Up, reason: A test.}")
review "$id"
holds "$view" 'may have changed' "the review after an edit by hand"
start_change "$myself" <<<"steps: [{compose: $home/board, do: up, stays: 1s, host: docker1}, {path: $home/taken, do: directory, new: yes, host: docker1}]"
ends rolled-back
id=$(propose <<<"{compose: $home/board, do: up, stays: 6s, host: docker1, title: Up, reason: A test.}")
review "$id"
holds "$view" 'may have changed' "the review after a rollback"

say "what is in the way there is told before the approval"
add $home/taken
screen_wait 'taken exists, and opsdeck may not look' 60
add $home/apps/notes
screen_wait 'apps does not exist' 60
on docker1 install -o max -m 644 /dev/stdin $home/taken/compose.yml <<<'services: {web: {image: "127.0.0.1:5000/app:1.0.0"}}'
add $home/taken
screen_wait 'bring back taken' 60
commit "$myself"
same "$(on_docker 'fact taken-web-1 .State.Status')" running "the project that was there"

say "it replaces nothing that the review could not see"
add $home/late
screen_wait 'press (space|A)' 60
on docker1 install -Dm 644 /dev/stdin $home/late/compose.yaml <<<'# mine'
screen_approve "$myself" 'A test.'
screen_wait 'it exists already' 120
same "$(on docker1 cat $home/late/compose.yaml)" '# mine' "the file that was there"

say "an ordinary account gets no project, and other new paths belong to root"
add /home/bob/board2
screen_wait 'an ordinary account can change' 60
id=$(propose <<<"{title: Notes, reason: A test., steps: [{path: $home/notes, do: directory, host: docker1}, {file: $home/note, content: a, host: docker1}]}")
review "$id"
approve_reviewed "$id" "$myself" >/dev/null
same "$(owners $home/notes $home/note)" root:root "the paths that name no owner"

say "a project is brought back although its file may not be read"
add $home/old
screen_wait 'bring back old' 60

say "the data of a retired project stays, and comes back with it"
on docker1 docker exec board-web-1 sh -c 'echo one >/rows/a; echo two >/files/b'
select_application board
keys p x
commit "$myself"
same "$(on docker1 docker ps -aqf name=board)" '' "its containers"
nothing_is_wrong "retiring"
add $home/board
screen_wait 'bring back board' 60
commit "$myself"
same "$(on docker1 docker exec board-web-1 cat /rows/a /files/b | xargs)" 'one two' "its data"

say "one with an older file name and a name of its own comes back as it ran"
on docker1 sh -ec "umask 022; mkdir /srv/sales; cd /srv/sales
	echo 'services: {db: {image: 127.0.0.1:5000/app:1.0.0, network_mode: none, volumes: [rows:/rows]}}' >docker-compose.yml
	echo 'volumes: {rows: {}}' >>docker-compose.yml
	docker compose --progress quiet -p crm up -d; docker exec crm-db-1 sh -c 'echo three >/rows/c'"
id=$(propose <<<"{compose: /srv/sales, do: down, host: docker1, runbook: compose, reason: A test.}")
approve "$id" "$myself" >/dev/null
add /srv/sales
screen_wait 'bring back sales' 60
commit "$myself"
same "$(on docker1 docker exec crm-db-1 cat /rows/c)" three "its data"

say "an nginx that would not start again is not restarted"
select_application blog
keys p x
commit "$myself"
before=$(started_at nginx)
start_change docker1 <<<'steps: [{container: nginx, do: restart, host: docker1}]'
wait "$approval" || true
holds "$(xargs -0 <"$tmp/said" | tr -s ' \n' ' ')" '2.conf:1 passes requests to blog' "the refusal"
same "$(started_at nginx) $(site_status tasks)" "$before 200" "nginx"

say "the sites of two retired applications are removed one by one"
select_application wiki
keys p x
commit "$myself"
sweep
select_application wiki
keys p
screen_wait 'd +remove site'
keys d
commit "$myself"
sweep
select_application blog
keys p
screen_wait 'd +remove site'
screen_print
keys d
commit "$myself"
on docker1 test ! -e $sites/2.conf || fail "the site's file is still there"
[ "$(started_at nginx)" != "$before" ] || fail "nginx was not restarted"
nothing_is_wrong "removing the site"
lacks "$(deck max get apps)" 'blog|wiki' "the table"

say "a site is edited, once opsdeck may read it"
editor_does "sed -i 's/listen 80;/& no_such_directive;/' \"\$1\""
select_application forms
keys p
screen_wait 'w +edit site'
screen_lacks 'remove site'
keys w
screen_wait 'opsdeck may not read' 60
screen_print
keys e
commit "$myself"
keys Escape
screen_wait 'opsdeck may not read'
keys e
screen_wait '3.conf is private' 60
screen_print
keys e
screen_wait 'read all of it first' 60
keys Space
screen_wait 'commits these as references' 60
screen_print
keys o
screen_wait 'confirm +esc: cancel' 60
type_text 'A test.'
keys C-y
screen_wait '3.conf is private' 60
before=$(started_at nginx)
keys e
screen_approve "$myself" 'A test.'
screen_wait 'rolled back' 180
screen_print
same "$(started_at nginx) $(site_status forms)" "$before 200" "nginx after a wrong edit"
editor_does "sed -i 's/listen 80;/& client_max_body_size 9m;/' \"\$1\""
select_application forms
keys p w
commit "$myself"
holds "$(on docker1 cat $sites/3.conf)" 'listen 80; client_max_body_size 9m; server_name' "the site"
nothing_is_wrong "the edit"
say "a container that has a stale file is not tested with it"
restart="{container: nginx, do: restart, host: docker1, title: Restart, reason: A test.}"
id=$(propose <<<"$restart")
review "$id"
holds "$view" 'only if .nginx -t' "the review"
on docker1 sh -c 'cd /opt/tools && cp nginx new && mv new nginx'
review "$id"
lacks "$view" 'nginx -t' "the review with a stale file"
say "done"
