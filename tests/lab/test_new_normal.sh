#!/usr/bin/env bash
# On a host that was only enrolled: an edit that is not deployed is drift, a repair says whether it has helped, and what an
# approved change adds or removes raises no alarm.
# shellcheck source=tests/lab/offered.sh
. "$(dirname -- "$0")/offered.sh" "$@"

all_hosts+=(web1)
checks=(files ports services units containers container-rights compose compose-drift compose-files prometheus)

# web SERVICE PORT [MORE]: a line of a compose file.
web()
{
	echo "  $1: {image: $registry/app:1, command: [httpd, -f, -p, '80'], ports: ['$2:80'], stop_grace_period: 1s${3:+, $3}}"
}
# project DIRECTORY LINE...: the step that writes its file.
project() { printf 'file: %s/compose.yaml, content: "services:\\n%s"' "$1" "$(printf '%s\\n' "${@:2}")"; }
up() { echo "compose: $1, do: up, stays: 1s"; }

prepare_hosts()
{
	printf '%s\n' services: "$(web app 8081 'environment: [TZ=UTC]')" "$(web admin 8082 'env_file: admin.env')" |
		on docker1 sh -ec 'umask 022; mkdir /srv/shop; cd /srv/shop; cat >compose.yaml; echo A=1 >admin.env; docker compose --progress quiet up -d'
	# A program that is installed, but whose service is off.
	on docker1 install /dev/null /usr/bin/prometheus
	on docker1 install -m 644 /dev/stdin /etc/systemd/system/prometheus.service <<<$'[Service]\nExecStart=/usr/bin/prometheus\n[Install]\nWantedBy=multi-user.target'
}

problems()
{
	deck max status --all --json | json "'\n'.join(f['check'] + ' ' + f['state'] + ' ' + str(f['summary'])
		for f in d['findings'] if f['host'] == '$host' and f['state'] != 'ok')"
}
# all_is_normal WHAT: some checks report a problem only when they see it for the second time.
all_is_normal()
{
	sweep
	sweep
	same "$(problems)" '' "problems after $1"
}

enrol_as_offered
all_is_normal "the enrolment"
lacks "$(ops_git show main:fleet.yml)" prometheus "the checks of the host"

say "what a rollback removes is not missed"
id=$(propose "{title: t, reason: r, steps: [{host: $host, path: /srv/paste, do: directory}, {host: $host, $(project /srv/paste "$(web app 8085)")},
	{host: $host, $(up /srv/paste)}], verify: [{check: containers, host: $host, stays: 1s}, {command: [/usr/bin/false], host: $host, within: 1s}]}")
review "$id"
said=$(approve_reviewed "$id" "$host as myself" 2>&1) || true
same "$(proposal_state "$id")" rolled-back "the new project ($said)"
lacks "$said" undone= "the outcome"
all_is_normal "a rollback"

say "an edit that is not deployed is drift"
with_permit 'file: /srv/shop/compose.yaml, edit: [{old: "TZ=UTC", new: "TZ=Asia/Tokyo"}]'
sweep
same "$(problems)" 'compose-drift drift shop-app-1: differs from its files in: variable TZ' "the edit"
with_permit "$(up /srv/shop)"
holds "$said" 'the alarm of compose-drift on docker1 has ended' "the outcome of the deployment"
all_is_normal "the deployment"

on docker1 sh -c 'echo A=2 >/srv/shop/admin.env'
sweep
holds "$(finding docker1 compose-drift)" 'shop-admin-1: differs from its files in: variable A$' "an edit of an env file"
on docker1 sh -c 'echo A=1 >/srv/shop/admin.env'

say "so is a setting from the command line, another image, and a service that was added or removed"
on docker1 sh -ec "docker update --restart always shop-app-1; cd /srv/shop; cp compose.yaml /root; sed -i 's/app:1/app:2/; s/admin:/new:/' compose.yaml" >/dev/null
sweep
for text in 'shop-app-1: differs from its files in: image, restart' 'shop-admin-1: its files no longer have' 'shop/new: is in the files'; do
	holds "$(finding docker1 compose-drift)" "$text" "the drift"
done
on docker1 sh -ec 'cp /root/compose.yaml /srv/shop; docker update --restart no shop-app-1' >/dev/null
all_is_normal "the way back"

say "a repair says whether its alarm has ended"
on docker1 docker stop shop-admin-1 >/dev/null
sweep
without_permit 'container: shop-admin-1, do: start, stays: 1s'
holds "$said" 'the alarm of containers on docker1 has ended' "the outcome of a start"
lacks "$said" 'still open' "the outcome of a start"
on docker1 docker update --restart always shop-admin-1 >/dev/null
sweep
without_permit 'container: shop-admin-1, do: restart, stays: 1s'
holds "$(tail -n 1 <<<"$said")" 'the alarm of compose-drift on docker1 is still open: shop-admin-1' "the outcome of a useless restart"

say "a container is stopped on purpose, but is missed again once it has run"
with_permit 'container: shop-admin-1, do: stop'
on docker1 docker update --restart no shop-admin-1 >/dev/null
all_is_normal "a stop"
without_permit 'container: shop-admin-1, do: start, stays: 1s'
all_is_normal "a start"
on docker1 docker stop shop-admin-1 >/dev/null
sweep
holds "$(problems)" '^containers warn shop-admin-1' "a stop by hand"
on docker1 docker start shop-admin-1 >/dev/null

say "a service is removed"
with_permit "$(project /srv/shop "$(web app 8081)")" "$(up /srv/shop)"
all_is_normal "the removal of a service"

say "a project is added"
with_permit 'path: /srv/wiki, do: directory' "$(project /srv/wiki "$(web app 8083)")" "$(up /srv/wiki)"
all_is_normal "a new project"
holds "$(deck max get containers --csv)" 'wiki-app-1.*,"wiki",' "the row of the new container"
lacks "$(deck max get containers --csv)" compose-drift "the rows of the containers"
without_permit 'container: wiki-app-1, do: restart, stays: 1s'

say "a project in a closed directory brings its boundary line, so that its file can be edited later"
with_permit 'path: /root/notes, do: directory' "$(project /root/notes "$(web app 8084)")" "$(up /root/notes)"
holds "$view" '[+] *read /root/notes/compose.yaml' "the review"
all_is_normal "a project in a closed directory"
with_permit 'file: /root/notes/compose.yaml, edit: [{old: "period: 1s", new: "period: 2s"}]' "$(up /root/notes)"
all_is_normal "its edit"
with_permit 'compose: /root/notes, do: down'

say "a unit with a port is added and removed"
unit='[Service]\nExecStart=/bin/busybox httpd -f -p 8090 -h /srv\n[Install]\nWantedBy=multi-user.target\n'
with_permit "file: /etc/systemd/system/small.service, content: \"$unit\"" 'unit: small, do: enable' 'unit: small, do: start'
all_is_normal "a new unit"
with_permit 'unit: small, do: stop' 'unit: small, do: disable'
all_is_normal "the end of a unit"

say "the projects are taken down, and one comes back"
with_permit 'compose: /srv/wiki, do: down'
all_is_normal "the end of the new project"
with_permit 'compose: /srv/shop, do: down'
all_is_normal "the end of the last project"
with_permit "$(up /srv/shop)"
all_is_normal "its return"
on docker1 docker rm -f shop-app-1 >/dev/null
sweep
sweep
holds "$(problems)" '^compose crit .*not running: shop' "a removal by hand"
holds "$(problems)" '^containers warn .*has been removed' "a removal by hand"

say "a site of nginx with a port of its own is added and removed"
host=web1 site=/etc/nginx/sites-enabled/blog
with_permit "file: $site, content: 'server { listen 8091; server_name blog.example; return 200 blog; }'" 'unit: nginx, do: reload'
all_is_normal "a new site"
holds "$(deck max get services --csv)" blog.example "the row of the new site"
with_permit "file: $site, do: remove" 'unit: nginx, do: reload'
all_is_normal "the end of a site"
say "done"
