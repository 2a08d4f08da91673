#!/usr/bin/env bash
# The everyday work on applications, in a real terminal of 80x24: a log, a restart, a shell, an edit, a variable, adding and
# retiring. The agent finds the cause of a 502.
# shellcheck source=tests/lab/applications.sh
. "$(dirname -- "$0")/applications.sh" "$@"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

checks=(files compose compose-drift containers services image-updates backup-coverage)
host_keys()
{
	[ "$1" != docker1 ] || echo 'tags: [linux, compose, containers], watch: [/srv/shop/compose.yaml, /srv/shop/index.cgi],
		params: {image_wait_days: 0, compose_projects: [shop, notes, traefik], containers: [shop, shop-db]}' | tr -d '\t\n'
}
boundary_of()
{
	printf 'may %s\n' 'compose * /srv/* images=*' 'container * *' 'file * /srv/* secrets=*' 'path directory /srv/*' 'secret * *'
	printf '%s\n' 'read /srv/*' 'inspect container-log *'
}

estate_make
keep_logins
give_max_his_key
in_estate 'start_applications; start_traefik; start_caddy; start_nginx; await_visitors'
sweep
estate_adopt
sweep

say "each application has its parts"
rows=$(deck max get apps)
holds "$rows" '^(ok|suggestion) +docker1 +\| shop +shop.example ' "the table"
lacks "$rows" 'tasks-db|ssh.service' "the table"
holds "$(deck max get apps tasks.example)" 'Container +tasks-db ' "a project that no param names"
page=$(deck max get apps shop)
for row in 'Site +https://shop.example/' 'Project +/srv/shop' 'Container +shop-db' 'TLS' 'Proxy +traefik' 'File +compose.yaml'; do
	holds "$page" "^(ok|-) +\| $row" "the page"
done
holds "$(deck max get apps traefik)" 'Proxy of +https://notes.example/' "the page of a proxy"

say "the agent finds the cause of a failure in one call, and the log in the next"
in_estate 'docker stop shop-db'
sweep
tool view '{"name": "https://shop.example/cart", "fresh": true}'
holds "$said" '^crit \| Site .*its database shop-db has stopped.*check: services, item: https://shop.example/' "the agent's page"
tool logs '{"host": "docker1", "check": "services", "item": "https://shop.example/"}'
holds "$said" 'container-log shop-db' "the log"

say "l and p act on the broken link"
screen_open max max
screen_wait operator 60
select_application shop
keys Enter
screen_wait 'Application +shop on docker1'
screen_print
keys l
screen_wait '── shop-db' 30
keys Escape p
screen_wait 't +start +container shop-db'
screen_print
keys t
commit docker1
nothing_is_wrong "the start"

say "a restart of the whole project"
before=$(started_at shop-db)
select_application shop
keys p
screen_wait 'r +restart +all containers of shop'
screen_print
keys r
commit docker1
[ "$(started_at shop-db)" != "$before" ] || fail "shop-db was not restarted"

say "a shell in a container"
select_application shop
keys Enter
screen_wait 'Application +shop on docker1'
keys j j j s
enter 'BusyBox' 'cat /version'
enter '^fine' exit
screen_wait 'back from docker1' 30

say "edit and deploy"
# shellcheck disable=SC2016 # for the editor and for Compose
editor_does 'sed -i "s/container_name: shop,/& environment: [COLOUR=\${COLOUR:-red}, \"DB_PASSWORD=\${DB_PASSWORD:-}\"],/" "$1"'
keys e
screen_wait 'compose.yaml:2:' 60
screen_print
# shellcheck disable=SC2016
editor_does 'sed -i "s/COLOUR=[^,]*/\"&\"/" "$1"'
keys e
commit docker1
holds "$(variables shop)" COLOUR=red "the new setting"
nothing_is_wrong "the edit"

say "a variable, and a password"
select_application shop
keys p v
enter 'NAME=VALUE' PORT=1
screen_wait 'PORT is not read from .env'
keys p v
enter 'NAME=VALUE' 'COLOUR = green'
commit docker1
holds "$(variables shop)" COLOUR=green "the new value"
select_application shop
keys p v
enter 'NAME=VALUE' DB_PASSWORD
screen_approve docker1 'A test.'
# shellcheck disable=SC2016 # Compose must not expand this
enter 'Value of the secret' 'plum$tree #1'
screen_wait 'committed as' 180
holds "$(variables shop)" 'DB_PASSWORD=plum.tree #1' "the password"
lacks "$(ops_git log -p)" 'plum.tree' "the ops repo"
nothing_is_wrong "the variables"

say "add"
editor_does "echo 'services: {web: {image: \"127.0.0.1:5000/app:1.0.0\", ports: [\"8090:8080\"], environment: [\"API_KEY=changeme1\"]}}' >>\"\$1\""
select_application shop
keys +
enter 'its name' board
screen_wait 'A password must not go into the ops repo. See line 3' 60
editor_does "sed -i s/changeme1/[secret:board]/ \"\$1\""
keys e
commit docker1
same "$(on_docker 'status_of http://localhost:8090/')" 200 "the new application"
holds "$(variables board-web-1)" 'API_KEY=[A-Za-z0-9]{32}' "its generated secret"
lacks "$(on docker1 cat /srv/board/compose.yaml)" Paste "its file"
nothing_is_wrong "adding"
editor_does "sed -i s/8090/8091/ \"\$1\""
select_application board
keys e
commit docker1
same "$(on_docker 'status_of http://localhost:8091/')" 200 "an edit of the new application"
nothing_is_wrong "its edit"

say "retire"
select_application notes
keys p x
commit docker1
same "$(on docker1 docker ps -aqf name=notes)" '' "its containers"
nothing_is_wrong "retiring"
lacks "$(deck max get apps)" notes "the table"

say "a site that stays in its proxy neither stops the retirement, nor becomes an alarm"
select_application blog
keys p x
commit docker1
nothing_is_wrong "retiring behind nginx"
holds "$(deck max get apps blog)" 'blog was stopped by P-[0-9]+; remove this site' "its site"

select_application shop
keys +
enter 'its name' notes
screen_wait 'bring back notes' 60
holds "$(deck max get apps shop)" 'Change .*edit compose.yaml and deploy shop' "the changes of an application"
say "done"
