# shellcheck shell=bash
# Projects of docker compose, the rights of their containers, and who may read their env files.

tool_suite=trixie
tool_packages='docker.io docker-cli docker-compose busybox-static'
# shellcheck disable=SC2034 # for host_start
nspawn_options=("${docker_options[@]}")
tool_fleet='tags: [compose, containers]
params:
  compose_projects: [home]
  env_dir: /srv/compose'

tool_setup() # ROOT HOST
{
	docker_setup "$1"
	mkdir -p "$1/srv/compose/home"
	write "$1/srv/compose/home/compose.yaml" <<-'END'
		services:
		  app:
		    image: lab/busybox:1
		    network_mode: none
		    command: [/bin/sh, -c, 'test -e /srv/conf || exit 4; sleep 100000']
		    restart: always
		    volumes: [/srv/app:/srv]
		    stop_grace_period: 1s
		  db:
		    image: lab/busybox:1
		    network_mode: none
		    command: [/bin/sleep, '100000']
		    env_file: [.env]
		    volumes: [/srv/db:/srv]
		    stop_grace_period: 1s
		    healthcheck: {test: [CMD, /bin/test, -e, /srv/ready], interval: 1s, retries: 1}
	END
	write "$1/srv/compose/home/.env" 0600 <<<'DB_PASSWORD=lab-only'
	mkdir -p "$1/srv/app" "$1/srv/db"
	touch "$1/srv/app/conf" "$1/srv/db/ready"
}

tool_ready()
{
	local t a
	until_true 30 docker info
	t=$(mktemp -d)
	mkdir "$t/bin"
	cp /bin/busybox "$t/bin/"
	for a in sh sleep test; do ln -s busybox "$t/bin/$a"; done
	tar -C "$t" -cf - . | docker import - lab/busybox:1
	home up -d
	until_true 30 shows '\(healthy'
}

home() { (cd /srv/compose/home && docker compose "$@"); }
shows() { docker ps -a | grep -E "$1"; }

# ---- projects

app_fails()
{
	rm /srv/app/conf
	home restart app
	until_true 60 shows 'Restarting.* home-app-1'
}
app_works()
{
	touch /srv/app/conf
	home up -d --force-recreate app
	until_true 30 shows 'Up.* home-app-1'
}
turns compose app_fails app_works crit 'home: restarting' sweeps=3
turns compose 'rm /srv/db/ready; until_true 20 shows "unhealthy.* home-db-1"' \
	'touch /srv/db/ready; until_true 20 shows "\(healthy.* home-db-1"' crit 'home-db-1: running, unhealthy' sweeps=3
turns compose 'home stop' 'home start; until_true 20 shows "\(healthy.* home-db-1"' crit 'not running: home' sweeps=3

# ---- rights and files

# The health check of db starts a process every second, which must not count.
turns container-rights 'docker run -d --name admin --cap-add SYS_ADMIN --network none lab/busybox:1 sleep 1000' \
	'docker rm -f admin' warn 'admin SYS_ADMIN'
turns env-files 'chmod 0644 /srv/compose/home/.env' 'chmod 0600 /srv/compose/home/.env' warn 'lets everybody read it'
turns env-files "install -D -m 0666 /dev/null \$'/srv/compose/a\\nb/.env'" 'rm -r /srv/compose/a?b' crit 'lets everybody write it'
turns env-files 'chgrp docker /srv/compose/home/.env; chmod 0640 /srv/compose/home/.env' \
	'chgrp root /srv/compose/home/.env; chmod 0600 /srv/compose/home/.env' warn 'its group can read it'
