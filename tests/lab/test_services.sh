#!/usr/bin/env bash
# On hosts that were only enrolled, with default settings: outages reach the channel, wrong changes are rolled back,
# and harmless ones are committed. No proposal says how to verify it. A client's requests decide what works.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/services.sh" "$@"

all_answer()
{
	same "$(visit https://shop.example/), $(visit https://shop.example/api/), $(visit http://docs.example/), $(visit http://wiki.example/)" \
		'200 Welcome, 200 Welcome, 200 Manual, 200 one' "what a client gets"
}
is_green()
{
	local host
	sweep
	for host in web1 docker1; do holds "$(finding $host services)" '^ok' "the services of $host"; done
}
# alarm PATTERN
alarm()
{
	local began=$SECONDS
	until_true 240 "a message with $1" was_sent "$1"
	say "$1: reported after $((SECONDS - began)) s"
}
wrong() # CAUSE STEPS
{
	say "wrong: $1"
	change rolled-back "$@"
	all_answer
}
harmless() # WHAT STEPS [MORE-YAML]
{
	say "harmless: $1"
	change committed 'test what worked before' "${@:2}"
	lacks "$said" 'not verified' "$1"
}
nginx_edit() { echo "$(edit web1 "$sites" "$@"), $(unit reload nginx)"; }
shop_edit() { echo "$(edit web1 /etc/shop.conf "$@"), $(unit restart shop)"; }
postgresql_edit() { echo "{host: web1, file: $(on web1 sh -c 'echo /etc/postgresql/*')/main/conf.d/memory.conf, content: shared_buffers = 256M}"; }
wiki_edit() { echo "$(edit docker1 "$compose" "$@"), $compose_up"; }

outages()
{
	on web1 rm /run/api/socket
	on web1 runuser -u postgres -- sh -c 'cd /; psql -qc "ALTER DATABASE shop CONNECTION LIMIT 0"'
	alarm 'shop.example/api/: HTTP 502'
	alarm 'shop.example/: HTTP 500'
	holds "$(deck max logs web1 services)" 'too many connections' "the log behind the site"
	adopt web1 services >/dev/null 2>&1 || true
	sweep
	holds "$(finding web1 services)" '^crit' "an error after an adoption"
	harmless "a change while another site is broken" "$(nginx_edit 'root /srv/docs;' 'root /srv/docs; charset utf-8;')"
	harmless "a repair" "$(unit restart api)"
	on web1 runuser -u postgres -- sh -c 'cd /; psql -qc "ALTER DATABASE shop CONNECTION LIMIT -1"'
	is_green
}

firewall='{host: web1, file: /etc/nftables.conf, content: "flush ruleset\ntable inet f { chain i {
	type filter hook input priority 0; policy drop; iif lo accept; ct state established accept; tcp dport 22 accept; }; }\n"}'

wrong_changes()
{
	wrong 'nothing listens on localhost:8080' "$(nginx_edit 127.0.0.1:8000 127.0.0.1:8080)"
	wrong 'shop.example/: HTTP 500' "$(shop_edit DB_NAME=shop DB_NAME=shop_prod)"
	wrong 'from the bastion: connection timed out' "${firewall//$'\n\t'/ }, $(unit start nftables)"
	wrong 'nothing listens there in the container' "$(wiki_edit 8080:80 8080:8080)"
	holds "$said" 'on web1, http://wiki.example/: HTTP 502' "the proxy on another host"
	wrong 'docs.example/: no longer served' "$(nginx_edit docs.example doc.example)"
	wrong 'old:8090: listens only on loopback' "$(unit stop old), $(edit web1 /etc/old.conf 0.0.0.0 127.0.0.1), $(unit start old)"
	wrong 'memory.conf.*error at line 1' "$(postgresql_edit), $(unit restart postgresql)"
	wrong 'memory.conf.*error at line 1' "$(postgresql_edit), $(unit reload postgresql)"
	wrong '/data' "$(wiki_edit data:/data ./data:/data)"
	is_green
}

harmless_changes()
{
	harmless "a new header" "$(nginx_edit 'listen 443 ssl;' 'listen 443 ssl; add_header X-Frame-Options DENY;')"
	harmless "an image upgrade" "$(wiki_edit wiki:1 wiki:2)"
	harmless "another port" "$(shop_edit :8000 :8001), $(nginx_edit :8000 :8001)"
	harmless "a slow start" "$(shop_edit DB_NAME=shop 'DB_NAME=shop\nDELAY=25')"
	harmless "a retired unit" "$(unit stop old), $(unit disable old)"
	harmless "a new site" "$(nginx_edit docs.example 'docs.example help.example')"
	id=$(propose "{revert: $id}")
	decide committed
	all_answer
	harmless "a password" "$(nginx_edit 'root /srv/docs;' 'root /srv/docs; auth_basic Docs; auth_basic_user_file /dev/null;')"
	holds "$(visit http://docs.example/)" ^401 "the site with a password"
	harmless "announced hardening" "$(nginx_edit 'wiki.example;' 'wiki.example; allow 127.0.0.1; deny all;')" \
		'verify: [{check: services, host: web1, announce: "http://wiki.example/"}]'
	is_green
}

lab_up
make_web1
make_docker1
enrol_hosts
is_green
deck max get services
all_answer
outages
wrong_changes
harmless_changes
lacks "$(on web1 journalctl -u printer)" request "what the printer has received"
