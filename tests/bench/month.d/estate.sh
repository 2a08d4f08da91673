# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# The estate before opsdeck arrives, its data, and its updates. Sourced by ../month.
#   web1           nginx with three sites, a shop on PostgreSQL with dumps, and a resolver
#   docker1        a git checkout with Caddy, a login, notes, and a library on PostgreSQL; a wiki and a ledger outside git;
#                  a container from `docker run`; the package archive
#   docker2        a forum on PostgreSQL; at the end, the wiki moves here, and the host dies
#   store1         Podman, restic, the backups of the Docker hosts, the quorum device and the second resolver
#   node1, node2   a cluster; node1 has a small file system, and node2 a cron job and a timer
#   web2, web3     plain web servers; the first is retired during the month, and the second is added

all_hosts+=(docker2 web2) checks=()

run() { on "$1" sh -ec "umask 022; cd /; $2"; } # HOST SCRIPT
sql() { on web1 env -C / runuser -u postgres -- psql -qAtc "$1" shop; }

# in_stacks HOST SCRIPT: run it with the functions of stacks.sh.
in_stacks() { on "$1" bash -ec "programs=$programs; $(cat "$lab_dir"/{drills/functions,images/{functions,checkout}.sh} "$parts/stacks.sh"); $2"; }
host_of() { if [ -n "$(on docker1 docker ps -qf "name=$1-app-1")" ]; then echo docker1; else echo docker2; fi; } # PROJECT
stacks=/opt/stacks

running_hosts() { for host in "${all_hosts[@]}" web3; do ! on "$host" true 2>/dev/null || echo "$host"; done; }

# Containers would see the load of this machine, so they get the figures of an idle one. The Docker hosts share the files of
# their registries, and have a directory of this machine for overlay2.
boot_estate()
{
	local dir name
	[ -n "${OPSDECK_LAB:-}" ] || lab_take
	dir=$("$lab" dir)/idle
	install -d -m 755 "$dir/pressure"
	echo '0.10 0.10 0.10 1/100 1000' >"$dir/loadavg"
	for name in cpu io memory; do printf '%s avg10=0.00 avg60=0.00 avg300=0.00 total=0\n' some full >"$dir/pressure/$name"; done
	chmod 644 "$dir/loadavg" "$dir"/pressure/*
	for name in "${all_hosts[@]}" web3; do
		# For a mount below /proc, systemd-nspawn looks for the source inside the container.
		printf -- '--bind-ro=%s\n' "$dir:/run/idle" /run/idle/loadavg:/proc/loadavg >"$dir/../$name.options"
		[ ! -d /proc/pressure ] || echo --bind-ro=/run/idle/pressure:/proc/pressure >>"$dir/../$name.options"
	done
	dir=${dir%/*}
	install -d -m 777 "$dir/registry"
	for name in docker1 docker2; do
		mkdir -p "$dir/$name-data"
		printf '%s\n' "--bind=$dir/$name-data:/var/lib/docker" "--bind=$dir/registry:/var/lib/docker-registry" >>"$dir/$name.options"
	done
	echo "--bind-ro=$programs" >>"$dir/docker1.options"
	mkdir -m 755 "$tmp/archive"
	lab_up
}

# make_ordinary HOST: it has never met opsdeck, its sudo wants a password, and its packages come from docker1.
make_ordinary()
{
	run "$1" 'chpasswd; userdel -r opsdeck-read; userdel -r opsdeck-apply
		echo "max ALL=(ALL:ALL) ALL" >/etc/sudoers.d/max
		case $(hostname) in store1 | docker*) ;; *) rm -f /usr/bin/restic /usr/bin/podman ;; esac
		rm -f /etc/apt/sources.list.d/*
		echo "deb [trusted=yes] http://docker1:8099 ./" >/etc/apt/sources.list
		echo "Acquire::http::Proxy::docker1 DIRECT;" >/etc/apt/apt.conf.d/99lab
		apt-get -qq update
		case $(hostname) in node*) more=linux-image-lab ;; web1 | store1) more=lab-dns ;; esac
		apt-get -qqy install lab-lib $more' <<<"max:$password"
}

# The nightly jobs are due twelve hours from now. The world runs them itself.
nightly() { echo "0 $(date -ud '12 hours' +%-H) * * * $*"; }
restic_backup='restic -q -r /srv/restic --password-file /etc/restic/password backup /srv/data'

make_shop()
{
	web1_packages+=(dnsmasq)
	make_web1
	put_file web1 /usr/local/bin/dump-shop 755 <<-'END'
		#!/bin/sh
		[ "$(id -un)" = postgres ] || exec runuser -u postgres "$0" "$@"
		pg_dump "${1:-shop}" | gzip >"/srv/dumps/shop-$(date +%F-%H%M%S).sql.gz"
	END
	put_file web1 /usr/local/bin/renew-certificate 755 <<-'END'
		#!/bin/sh -e
		# Issue a certificate for 90 days, of which $1 have passed.
		cd /var/lib/acme
		day() { date -ud "$1 days" +%Y%m%d%H%M%SZ; }
		printf '%s\n' [own] database=index serial=serial policy=names [names] commonName=supplied >ca.conf
		: >index
		openssl req -new -key shop.key -subj /CN=shop.example -out request
		openssl ca -batch -notext -config ca.conf -name own -selfsign -keyfile shop.key -md sha256 -rand_serial -outdir /tmp \
		  -startdate "$(day "-${1:-0}")" -enddate "$(day $((90 - ${1:-0})))" -in request -out shop.pem
		systemctl reload nginx
	END
	nightly postgres /usr/local/bin/dump-shop | put_file web1 /etc/cron.d/dump-shop
	sql 'CREATE TABLE orders (id text); CREATE TABLE goods AS SELECT md5(n::text) FROM generate_series(1, 5000) n'
	run web1 "mkdir /var/lib/acme; mv /etc/nginx/shop.* /var/lib/acme; sed -Ei 's, shop[.](pem|key), /var/lib/acme/shop.\\1,g' $sites
		renew-certificate 30
		pg_conftool set max_connections 15; systemctl restart postgresql
		install -d -o postgres -m 700 /srv/dumps"
	on web1 env -C /srv/dumps runuser -u postgres -- sh -ec 'for days in 2 1 0; do
		file=shop-$(date -d "-$days days" +%F-%H%M%S).sql.gz; pg_dump shop | gzip >$file; touch -d "-$days days" $file; done'
}

prepare_docker() # HOST PATH...: these are in its backup
{
	lend_curl "$1"
	run "$1" 'ssh-keygen -q -t ed25519 -N "" -f /root/.ssh/id_ed25519; cat /root/.ssh/id_ed25519.pub' | run store1 'cat >>~store/.ssh/authorized_keys'
	run "$1" 'apt-get update; apt-get -y --no-install-recommends install restic e2fsprogs'
	in_stacks "$1" "add_loop_devices; use_overlay; docker network create front; set_up_backup '$password' ${*:2}"
	nightly root /usr/local/bin/nightly-backup | put_file "$1" /etc/cron.d/backup
}

publish_database() { publish_postgres postgres "$1" /var/lib/postgresql/data{,} whole; } # MAJOR

make_containers()
{
	serve_package 'restic e2fsprogs' docker1 docker2
	prepare_docker docker1 /srv $stacks
	prepare_docker docker2 /srv
	put_file docker1 /usr/local/bin/caddy 755 <"$proxies/bin/caddy"
	copy_entrypoint
	publish_database 15
	in_stacks docker1 'publish_applications; start_checkout'
	in_stacks docker2 start_forum
	make_docker1
	publish ledger:1.0.0 old
	start_project ledger app=ledger:1.0.0
	run docker1 'cd /srv/ledger; sed -i "s/interval: 3s/interval: 10s, start_period: 5s, start_interval: 2s/" compose.yaml; docker compose up -d'
	on docker1 docker run -qd --name thumbnails --restart always --network none -m 20m --memory-swap 20m "$registry/wiki:1" \
		sh -c 'leak() { x=x; while :; do x=$x$x; done; }; trap leak USR1; sleep 100000 & wait'
}

make_nodes()
{
	run node1 'mkdir /srv/spool; echo "tmpfs /srv/spool tmpfs size=64M,nr_inodes=2000,mode=755 0 0" >>/etc/fstab; mount /srv/spool'
	put_file node2 /usr/local/bin/export-stock 755 <<-'END'
		#!/bin/sh
		mkdir /var/tmp/stock.lock || { echo locked >>/var/tmp/stock.log; exit 1; }
		echo exported >>/var/tmp/stock.log
		rmdir /var/tmp/stock.lock
	END
	put_file node2 /etc/cron.d/stock <<<'* * * * * root /usr/local/bin/export-stock >/dev/null 2>&1'
	printf '%s\n' '[Service]' Type=oneshot 'ExecStart=/usr/bin/touch /srv/invoices/sent' | put_file node2 /etc/systemd/system/invoices.service
	printf '%s\n' '[Timer]' OnCalendar=weekly '[Install]' WantedBy=timers.target | put_file node2 /etc/systemd/system/invoices.timer
	run node2 'mkdir /srv/invoices; systemctl enable --now invoices.timer; systemctl start invoices; export-stock'
	# The colleague has been here before. A first login from an address is meant to be an alarm.
	ssh -tt -F "$ssh_config" max@node1 true
}

make_estate()
{
	local name jobs=()
	run store1 'useradd -m -p "*" store; install -d -o store ~store/.ssh'
	for name in make_shop make_containers make_nodes; do
		$name &
		jobs+=($!)
	done
	install_packages store1 dnsmasq bind9-dnsutils
	for name in "${jobs[@]}"; do wait "$name"; done
	for name in web1 store1; do
		printf '%s\n' no-resolv address=/example/192.0.2.1 | put_file $name /etc/dnsmasq.d/lab
		run $name 'systemctl enable dnsmasq; systemctl restart dnsmasq'
	done
	nightly root "$restic_backup" | put_file store1 /etc/cron.d/backup
	for name in lab-lib lab-dns lab-tool linux-image-lab; do release $name 1; done
	upload_packages
	on docker1 systemd-run -q -u archive busybox httpd -f -p 8099 -h /opt/archive
	install_packages bastion bind9-dnsutils # Debian's package of opsdeck recommends it
	for name in "${all_hosts[@]}"; do make_ordinary "$name"; done
	write_data
	give_max_his_key
	ssh_config_of_max | as max install -m 0600 /dev/stdin .ssh/config
	on bastion touch /root/estate-is-made
}

# ---- data: each week, users add a row in every place. The world keeps its own copy.

file_projects=(notes ledger wiki) database_projects=(library forum)
in_application() { on "$(host_of "$1")" docker exec "$1-app-1" sh -c "$2"; } # PROJECT SCRIPT
in_database() { in_stacks "$(host_of "$1")" "sql_in $1 \"$2\""; }            # PROJECT STATEMENT

write_data()
{
	local name row=$EPOCHREALTIME
	echo "$row" >>"$("$lab" dir)/rows"
	sql "INSERT INTO orders VALUES ('$row')"
	for name in "${file_projects[@]}"; do in_application "$name" "echo $row >>/data/rows"; done
	for name in "${database_projects[@]}"; do in_database "$name" "INSERT INTO orders VALUES ('$row')"; done
	run store1 "echo $row >>/srv/data/rows; $restic_backup"
	run web1 'dump-shop'
	for name in docker1 docker2; do is_down $name || run $name nightly-backup; done
}

check_data()
{
	local name rows query='SELECT id FROM orders ORDER BY id'
	rows=$(cat "$("$lab" dir)/rows")
	[ "$(sql "$query")" = "$rows" ] || record lost shop
	for name in "${file_projects[@]}"; do [ "$(in_application "$name" 'cat /data/rows')" = "$rows" ] || record lost "$name"; done
	for name in "${database_projects[@]}"; do [ "$(in_database "$name" "$query")" = "$rows" ] || record lost "$name"; done
	[ "$(on store1 cat /srv/data/rows)" = "$rows" ] || record lost store1
	record checked data
}

# ---- drills

has_drill_ended() { on "$1" test ! -e /var/lib/opsdeck-drill/current; } # HOST

# A host starts one drill or rehearsal at each run of its check. This stands for the hours of a maintenance window.
let_drills_run() # HOST
{
	until_true 900 "the end of a drill on $1" has_drill_ended "$1"
	while deck max sweep "$1" && ! has_drill_ended "$1"; do until_true 900 "the end of a drill on $1" has_drill_ended "$1"; done
}

# ---- updates: each round has a library for all hosts and an image, besides what its event adds.
# The wiki also has a major version waiting, which the first round finds.

upload_packages()
{
	tar -C "$tmp" --mode=a+r -cf - archive | on docker1 tar -C /opt -xf -
	run docker1 'cd /opt/archive; cat index-* >Packages'
}

publish_round()
{
	round=$(($(run docker1 'ls /opt/archive/index-* | wc -l') + 1))
	release lab-lib $round
	in_stacks docker1 "publish notes:1.0.$round round$round"
}

# This stands for the daily refresh of the lists, and for the three days that a new image has to wait.
let_hosts_find_updates()
{
	local host
	upload_packages
	for host in $(running_hosts); do on "$host" apt-get -qq update; done
	for host in docker1 docker2; do
		on $host /usr/local/lib/opsdeck/opsdeck-images refresh
		on $host find /var/lib/opsdeck-images -type f -exec sed -Ei "s/(\"seen\":\"?)[0-9]+/\\1$((EPOCHSECONDS - 5 * 86400))/g" {} +
	done
}

is_current() # PACKAGE HOST...
{
	local host
	for host in "${@:2}"; do [ "$(on "$host" dpkg-query -Wf '${Version}' "$1")" = "$round" ] || return; done
}

# shellcheck disable=SC2046 # words
works_round() { is_current lab-lib $(running_hosts) && [ "$(versions_of notes)" = "round$round" ] && sites_work && applications_work; }
