# shellcheck shell=bash disable=SC2016,SC2154
# Twenty Compose projects on docker1, for test_homelab.sh. Follows functions.sh.

tidy=(notes photos blog feeds dashboard pastes status shop wiki links)
untidy=(budget chat vpn forum code recipes mail music tracker home)

# project NAME KEYS [MORE]: write its compose file, with these keys for the service NAME, and these lines after it.
project() {
	publish "$1:1.0.0" old
	install -D -m 644 /dev/stdin "/srv/$1/compose.yaml" <<-END
		services:
		  $1: {image: '$registry/$1:1.0.0', container_name: $1, restart: unless-stopped, $2}
		${3-}
	END
}

make_tidy() {
	local data='volumes: [./data:/data]' healthy='healthcheck: {test: [CMD, cat, /version], interval: 5s}'
	project notes "volumes: [data:/data], $healthy" 'volumes: {data: {}}'
	project photos "$data, environment: [SETTING=\$ZONE]"
	echo ZONE=Europe/Berlin >/srv/photos/.env
	project blog "$data, depends_on: {db: {condition: service_healthy}}" \
		"  db: {image: '$registry/base/tool:16.4', volumes: [./db:/data], $healthy}"
	project feeds "$data, read_only: true, tmpfs: [/tmp]"
	project dashboard "$data, environment: {SETTING: dark}, command: [sh, -c, 'echo theme=\$\$SETTING >/etc/app.conf; exec /bin/run']"
	project pastes "$data, init: true"
	project status "$data, env_file: status.env, secrets: [key]" 'secrets: {key: {file: ./key.txt}}'
	echo SETTING=public >/srv/status/status.env
	echo one >/srv/status/key.txt
	project shop "$data" "  proxy: {image: '$registry/base/tool:16.4', entrypoint: [/bin/nginx, -e, stderr], ports: ['8110:80'], depends_on: [shop],
    volumes: ['/usr/lib:/usr/lib:ro', '/usr/lib64:/usr/lib64:ro', '/opt/nginx:/bin/nginx:ro', './nginx.conf:/etc/nginx/nginx.conf:ro']}"
	cat >/srv/shop/nginx.conf <<-'END'
		user root; daemon off; pid /tmp/pid; error_log stderr; events {}
		http { access_log off; server { listen 80; location / { proxy_pass http://shop:8080; } }
		client_body_temp_path /tmp/1; proxy_temp_path /tmp/2; fastcgi_temp_path /tmp/3; uwsgi_temp_path /tmp/4; scgi_temp_path /tmp/5; }
	END
	project wiki "$data"
	echo 'services: {wiki: {environment: {SETTING: closed}}}' >/srv/wiki/compose.override.yaml
	project links "$data, user: '1000', ports: ['127.0.0.1:8111:8080'], mem_limit: 64m"
	install -d -o 1000 /srv/links/data
}

make_untidy() {
	local data='volumes: [./data:/data]'
	project budget 'volumes: [./config:/config]'
	project chat "$data, environment: ['SETTING=\${SIGNUPS:-open}']"
	project vpn "$data"
	project forum "$data" "  mailer: {image: '$registry/forum:1.0.0', restart: unless-stopped}"
	project code "$data"
	project recipes "$data"
	project mail "$data"
	project music 'volumes: [data:/data]' 'volumes: {data: {}}'
	project tracker "$data, command: [sh, -c, 'trap \"echo 42 >/queue.json; exit\" TERM; sleep 100000 & wait']"
	project home "$data, command: [sh, -c, '[ -f /etc/secret_key ] || cat /proc/sys/kernel/random/uuid >/etc/secret_key; exec /bin/run']"
}

start_all() {
	local name
	publish base/tool:16.4 fine
	make_tidy
	make_untidy
	for name in "${tidy[@]}" "${untidy[@]}"; do SIGNUPS=invited up "/srv/$name"; done
	install -D -m 644 /dev/stdin /srv/fetcher/compose.yaml \
		<<<"services: {fetcher: {image: '$registry/base/tool:16.4', container_name: fetcher, network_mode: 'container:vpn', environment: [PORT=8090]}}"
	up /srv/fetcher
}

# What people and applications do once everything runs.
use_all() {
	local name
	for name in "${tidy[@]}" "${untidy[@]}"; do docker exec "$name" sh -c "mkdir -p /data; echo $name >/data/note"; done
	docker exec pastes sh -c 'mkdir -p /var/log /var/cache/app /run; for file in /var/log/app.log /var/cache/app/page /run/app.pid /tmp/upload; do echo x >$file; done'
	docker stop forum-mailer-1
	docker update --memory 200m --memory-swap 200m code
	echo 'body { color: green }' >/root/theme.css
	docker cp -q /root/theme.css recipes:/www
	docker network connect blog_default mail
	mv /srv/music /srv/songs
	for name in "${tidy[@]}" "${untidy[@]}"; do publish "$name:1.0.1" new; done
}

# Print what must outlast the updates.
describe_all() {
	local name
	for name in "${tidy[@]}" "${untidy[@]}"; do docker exec "$name" sh -c 'echo "$(cat /data/note) $SETTING"'; done
	docker exec dashboard cat /etc/app.conf
	docker exec status cat /run/secrets/key
	docker exec recipes cat /www/theme.css
	docker exec home cat /etc/secret_key
	docker exec fetcher ls /sys/class/net
	docker exec mail ls /sys/class/net
	fact code .HostConfig.Memory
	fact forum-mailer-1 .State.Status
	status_of http://localhost:8110/
	status_of http://localhost:8111/
}

updated() {
	local name
	for name in "${tidy[@]}" "${untidy[@]}"; do [ "$(version_of "$name")" = old ] || echo "$name"; done | xargs
}
