# shellcheck shell=bash disable=SC2016
# Ten applications behind Traefik, Caddy and nginx, for test_proxies.sh. It runs on docker1, after images/functions.sh.
# The applications, their databases and the login service are stand-ins.

libraries="'/usr/lib:/usr/lib:ro', '/usr/lib64:/usr/lib64:ro'"

# project NAME <SERVICES: start a Compose project on the network front.
project() {
	mkdir -p "/srv/$1"
	{ echo services: && sed 's/^/  /' && echo 'networks: {default: {name: front, external: true}}'; } >"/srv/$1/compose.yaml"
	up "/srv/$1"
}

# app NAME [KEYS]
app() { echo "$1: {image: '$registry/app:1.0.0', container_name: $1, restart: unless-stopped, ${2-}}"; }

# with_database NAME [KEYS]: it answers with 500 while its database does not.
with_database() {
	printf '%s\n' '#!/bin/sh' "wget -qO /dev/null -T 2 http://$1-db:5432/ || echo 'Status: 500'" 'echo "Content-Type: text/html"; echo; echo rows' |
		install -D /dev/stdin "/srv/$1/index.cgi"
	app "$1" "depends_on: [$1-db], volumes: ['./index.cgi:/www/cgi-bin/index.cgi:ro'], ${2-}"
	echo "$1-db: {image: '$registry/postgres:17', container_name: $1-db, restart: unless-stopped, environment: [PORT=5432]}"
}

start_applications() {
	docker network create front
	printf '%s\n' '#!/bin/sh' '[ "$HTTP_COOKIE" = in ] || echo "Status: 401"' 'echo "Content-Type: text/plain"; echo' |
		install -D /dev/stdin /srv/login/index.cgi
	app login "volumes: ['./index.cgi:/www/cgi-bin/index.cgi:ro']" | project login
	app notes 'expose: [8080], labels: [traefik.enable=true]' | project notes
	app library 'expose: [8080], labels: [traefik.enable=true, traefik.http.routers.a.rule=Host(`library.example`), traefik.http.routers.a.middlewares=sso@file]' |
		project library
	with_database shop 'labels: [traefik.enable=true, traefik.http.routers.b.rule=Host(`shop.example`), traefik.http.services.b.loadbalancer.server.port=8080]' |
		project shop
	with_database tasks | project tasks
	app gallery 'environment: [PORT=7878]' | project gallery
	for name in diary wiki photos blog forms; do app $name | project $name; done
}

start_traefik() {
	mkdir -p /srv/traefik/routes
	cat >/srv/traefik/traefik.yml <<-'END'
		global: {checkNewVersion: false}
		entryPoints:
		  web:
		    address: ":80"
		    http:
		      redirections:
		        entryPoint: {to: secure}
		  secure:
		    address: ':443'  # for visitors
		    http:
		      tls: {}
		providers:
		  docker:
		    exposedByDefault: false
		    defaultRule: 'Host(`{{ index .Labels "com.docker.compose.service" }}.example`)'
		  file:
		    directory: /routes
	END
	cat >/srv/traefik/routes/gallery.yml <<-'END'
		http:
		  middlewares:
		    sso: {forwardAuth: {address: 'http://login:8080/'}}
		    old: {basicAuth: {users: ['anna:hunter2']}}
		  routers:
		    gallery:
		      entryPoints:
		        - secure
		      rule: Host(`gallery.{{ env "DOMAIN" }}`)
		      service: gallery
		  services:
		    gallery:
		      loadBalancer:
		        servers:
		        - url: "http://gallery:7878"
	END
	cat >/srv/traefik/routes/diary.toml <<-'END'
		[http.routers.diary]
		  rule = "Host(`diary.example`)"
		  entryPoints = ["secure"]
		  service = "diary"
		[[http.services.diary.loadBalancer.servers]]
		  url = "http://diary:8080/"
	END
	project traefik <<-END
		traefik: {image: '$registry/traefik:v3.7.1', container_name: traefik, restart: unless-stopped, entrypoint: [/bin/traefik],
		  ports: ['80:80', '443:443'], environment: [DOMAIN=example], volumes: ['/opt/tools/traefik:/bin/traefik:ro', $libraries,
		  '/var/run/docker.sock:/var/run/docker.sock:ro', './traefik.yml:/etc/traefik/traefik.yml:ro', './routes:/routes:ro']}
	END
}

start_caddy() {
	install -Dm 600 /dev/stdin /srv/caddy/Caddyfile <<-'END'
		{
			skip_install_trust
		}
		wiki.example:8443 {
			tls internal
			reverse_proxy wiki:8080
		}
		http://*.home.example:8081 {
			@photos host photos.home.example
			handle @photos {
				forward_auth login:8080 {
					uri /
				}
				reverse_proxy photos:8080
			}
		}
	END
	project caddy <<-END
		caddy: {image: '$registry/caddy:2', container_name: caddy, restart: unless-stopped, entrypoint: [/bin/caddy, run, --config, /Caddyfile],
		  ports: ['8081:8081', '8443:8443'], volumes: ['/opt/tools/caddy:/bin/caddy:ro', './Caddyfile:/Caddyfile:ro', $libraries]}
	END
}

# The first site has the form that Nginx Proxy Manager gives it.
start_nginx() {
	mkdir -p /srv/nginx/etc/include /srv/nginx/data/proxy_host
	cat >/srv/nginx/etc/nginx.conf <<-'END'
		user root; daemon off; pid /tmp/pid; events {}
		http {
		  access_log off; resolver 127.0.0.11 valid=1s; resolver_timeout 2s;
		  client_body_temp_path /tmp/a; proxy_temp_path /tmp/b; fastcgi_temp_path /tmp/c; uwsgi_temp_path /tmp/d; scgi_temp_path /tmp/e;
		  server { listen 80 default_server; server_name fallback; return 200 "nothing here"; }
		  include /data/proxy_host/*.conf;
		}
	END
	echo 'proxy_pass $forward_scheme://$server:$port$request_uri;' >/srv/nginx/etc/include/proxy.conf
	cat >/srv/nginx/data/proxy_host/1.conf <<-'END'
		server {
		  set $forward_scheme http; set $server "tasks"; set $port 8080;
		  listen 80; server_name tasks.example;
		  location ~* \.(css|js)$ { include include/proxy.conf; }
		  location / { include include/proxy.conf; }
		}
	END
	echo 'server { listen 80; server_name blog.example; location / { proxy_pass http://blog:8080; } }' >/srv/nginx/data/proxy_host/2.conf
	project nginx <<-END
		nginx: {image: '$registry/nginx:1.22.1', container_name: nginx, restart: unless-stopped, entrypoint: [/bin/nginx, -e, stderr],
		  ports: ['8082:80'], volumes: ['/opt/tools/nginx:/bin/nginx:ro', './etc:/etc/nginx:ro', './data:/data', $libraries]}
	END
}

# Print the statuses that a visitor with a login gets.
visit() {
	for url in https://{notes,library,shop,gallery,diary}.example https://wiki.example:8443 http://photos.home.example:8081 http://{tasks,blog}.example:8082; do
		status_of -H 'Cookie: in' "$url/"
		echo
	done | sort -u
}
await_visitors() { await '[ "$(visit)" = 200 ]'; }

# move CONTAINER: give it another address.
move() {
	local address
	address=$(fact "$1" .NetworkSettings.Networks.front.IPAddress)
	docker network disconnect front "$1"
	docker run -d --name squatter --network front "$registry/app:1.0.0" sleep 1000
	[ "$(fact squatter .NetworkSettings.Networks.front.IPAddress)" = "$address" ]
	docker network connect front "$1"
}
