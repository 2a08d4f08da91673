# shellcheck shell=bash
# Ports that Docker and Podman publish, and a web server in a container.

tool_packages='docker.io busybox-static'
# shellcheck disable=SC2034 # for host_start
nspawn_options=("${docker_options[@]}")
tool_fleet='tags: [linux]'

tool_setup() { docker_setup "$1"; }

serve() # ENGINE NAME OPTION...: a web server on the container's port 80
{
	"$1" rm -f "$2" || true
	"$1" run -d --name "$2" --network bridge --stop-timeout 0 "${@:3}" localhost/web /busybox httpd -f
}

tool_ready()
{
	mkdir -p /root/image/etc
	cp /etc/passwd /etc/group /root/image/etc
	cp /bin/busybox /root/image
	echo hello >/root/image/index.html
	until_true 60 docker info
	tar -C /root/image -cf - . | docker import - localhost/web
	tar -C /root/image -cf - . | podman import - localhost/web
	# shellcheck disable=SC2016 # Traefik's quotes
	serve docker wiki -p 8080:80 -l password=hunter2 -l 'traefik.http.routers.a.rule=Header(`Key`, `hunter2`)'
	serve docker random -p 80
	serve podman notes -p 127.0.0.1:8081:80
	# The proxy refuses TLS for unknown names, and a host without openssl cannot find that out.
	rm -f /usr/bin/openssl
	echo 'events {} http { server { listen 80; server_name a.example; return 200; }
		server { listen 443 ssl; ssl_reject_handshake on; } }' >/etc/nginx/nginx.conf
	docker run -d --name proxy -p 80:80 -p 443:443 -v /usr:/usr:ro -v /lib:/lib:ro -v /lib64:/lib64:ro -v /etc/nginx:/etc/nginx:ro \
		--tmpfs /run --tmpfs /var/log/nginx --tmpfs /var/lib/nginx localhost/web nginx -g 'daemon off;'
}

forge_listener()
{
	systemd-run --unit=forger systemd-socket-activate -l $'@a\ntcp LISTEN 0 0 0.0.0.0:1234 forged' true
	until_true 10 grep forged /proc/net/unix
}

tool_judge()
{
	deck get services | grep 'http://a.example/' &&
		do_it 'no grep hunter2 /run/opsdeck-listeners'
}

turns services 'docker restart wiki random; podman restart notes' true ok '3 of them probed'
turns services 'serve docker wiki -p 8080:8080' 'serve docker wiki -p 8080:80' crit 'wiki:8080: .*nothing listens there'
turns services forge_listener true ok '5 services'
turns services 'docker pause wiki' 'docker unpause wiki' crit 'wiki:8080: no answer'
turns services 'podman stop notes' 'podman start notes' crit 'notes:8081: no longer listens'
