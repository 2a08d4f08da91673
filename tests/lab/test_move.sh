#!/usr/bin/env bash
# A shop with PostgreSQL moves between two Docker hosts while a client writes. Failed moves leave it serving on the old host.
# shellcheck source=tests/lab/two_dockers.sh
. "$(dirname -- "$0")/two_dockers.sh" "$@"

# The client writes to whichever host answers, and notes each row that was acknowledged, and each time that both did.
keep_ordering()
{
	local host answers
	while [ ! -e "$tmp/enough" ]; do
		answers=0
		for host in docker1 docker2; do
			! page $host 8081 POST 2>/dev/null | grep '</html>' >/dev/null || { echo $host >>"$tmp/orders" && answers=$((answers + 1)); }
		done
		[ $answers != 2 ] || echo both >>"$tmp/both"
		sleep 0.1
	done
}

start_client()
{
	rm -f "$tmp/enough"
	: >"$tmp/orders"
	rows=$(in_docker "$1" <<<count_visits)
	keep_ordering &
	client=$!
	until_true 60 "an order" test -s "$tmp/orders"
}

clean_up() { touch "$tmp/enough"; }

# has_all_orders HOST: a request that was cut off may have left a row too.
has_all_orders()
{
	local before
	before=$(grep -c "$1" "$tmp/orders" || true)
	until_true 60 "a new order on $1" sh -c "[ \$(grep -c $1 $tmp/orders) -gt $before ]"
	touch "$tmp/enough"
	wait "$client"
	[ ! -e "$tmp/both" ] || fail "both hosts have taken orders"
	before=$rows rows=$(in_docker "$1" <<<count_visits)
	say "$(wc -l <"$tmp/orders") orders were acknowledged, and $1 has $((rows - before)) new rows"
	((rows - before >= $(wc -l <"$tmp/orders"))) || fail "orders are lost"
}

propose_move() { id=$(propose "{move: shop, host: $1, to: $2, reason: It is full.}") || fail "$id"; }

refusals()
{
	say "the review names what is in the way"
	on docker2 systemd-run -q --unit squatter busybox httpd -f -p 8081
	propose_move docker1 docker2
	refused 5 "a port in use" deck max proposal review "$id"
	holds "$said" 'port 8081/tcp is in use' "a port in use"
	on docker2 systemctl stop squatter
	deck max proposal reject "$id" -m test >/dev/null
	on docker1 docker run -d --name other -v '/data/shop uploads:/x' php >/dev/null
	refused 5 "shared data" propose '{move: shop, host: docker1, to: docker2}'
	holds "$said" 'other can write to /data/shop uploads too' "shared data"
	on docker1 docker rm -f other >/dev/null
}

stays_on_old_host()
{
	has_all_orders docker1
	same "$(on docker1 docker inspect -f '{{.Id}} {{.HostConfig.RestartPolicy.Name}}' shop-db-1)" "$database always" "the old container"
	same "$(containers_on docker2 shop)" '' "containers on the new host"
	same "$(on docker2 sh -c 'ls -d /srv/shop /data 2>/dev/null; docker volume ls -q; docker network ls -qf type=custom')" '' "what is left on the new host"
}

is_stopped_on_old_host() { [ -z "$(running_on docker1 shop)" ]; }

failed_moves()
{
	database=$(on docker1 docker inspect -f '{{.Id}}' shop-db-1)
	say "a container that cannot start on the new host"
	start_client docker1
	propose_move docker1 docker2
	(until_true 600 "the stop" is_stopped_on_old_host && on docker2 systemd-run -q --unit squatter busybox httpd -f -p 8081) &
	decide rolled-back 'already (in use|allocated)'
	on docker2 systemctl stop squatter
	stays_on_old_host

	say "the server dies during the last copy"
	start_client docker1
	propose_move docker1 docker2
	review "$id"
	start_approval "2 hosts as myself"
	until_true 600 "the stop" is_stopped_on_old_host
	on bastion systemctl kill -s KILL opsdeck
	wait "$approval" || true
	until_true 300 "the rollback" proposal_is "$id" rolled-back
	stays_on_old_host
}

moves()
{
	say "the move"
	start_client docker1
	propose_move docker1 docker2
	review "$id"
	holds "$view" 'route of http://shop.example/ on web1 is down until you point it at docker2' "what points at the old host"
	holds "$view" 'backup job for sftp:store@web1:restic stays behind' "what points at the old host"
	(until_true 600 "the first copy" on docker2 sh -c 'ls /var/lib/opsdeck-data/*.stage/data/first.txt' &&
		on docker1 sh -ec 'cd "/data/shop uploads"; mv first.txt second.txt; ln -s /etc first.txt') &
	decide committed 'old data is set aside'
	has_all_orders docker2
	same "$(containers_on docker1 shop)" '' "the old containers"
	same "$(on docker2 docker exec shop-app-1 sh -c 'cat /sessions/max /uploads/second.txt; readlink /uploads/first.txt' | xargs)" 'basket first /etc' "the files"
	same "$(on docker2 stat -c '%U %a' '/data/shop uploads' /srv/shop/.env | xargs)" 'www-data 755 root 600' "owners and modes"
	holds "$(saved_rows docker1)" 'former /srv/shop' "the old data"
	lacks "$(finding docker1 compose) $(finding docker1 containers) $(finding docker1 services) $(finding docker2 services)" 'crit|warn|drift' "alarms"
}

moves_back_with_its_route()
{
	say "the way back, with the route"
	change committed '' "$(edit web1 /etc/nginx/conf.d/shop.conf "$("$lab" addr docker1)" "$("$lab" addr docker2)"), $(unit reload nginx)" \
		'verify: [{check: services, host: web1, announce: "*shop.example*"}]'
	start_client docker2
	change committed 'old data is set aside' "{move: shop, host: docker2, to: docker1},
		$(edit web1 /etc/nginx/conf.d/shop.conf "$("$lab" addr docker2)" "$("$lab" addr docker1)"), $(unit reload nginx)"
	has_all_orders docker1
	holds "$(visit http://shop.example/)" 200 "the site"
	sweep
	holds "$(finding docker1 compose)" '^ok' "the project on its first host"
}

moves_with_a_blank()
{
	say "a directory with a blank"
	in_docker docker1 <<-'END'
		mkdir -p '/srv/my list/data' && echo bread >'/srv/my list/data/list'
		echo '{name: list, services: {app: {image: php, volumes: ["./data:/data"]}}}' | project 'my list'
	END
	id=$(propose '{move: /srv/my list, host: docker1, to: docker2}') || fail "$id"
	decide committed 'old data is set aside'
	same "$(on docker2 docker exec list-app-1 cat /data/list) $(containers_on docker1 list)" 'bread ' "the moved project"
}

[ "${BASH_SOURCE[0]}" = "$0" ] || return 0
prepare_estate
refusals
failed_moves
moves
moves_back_with_its_route
moves_with_a_blank
