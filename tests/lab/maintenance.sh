# shellcheck shell=bash disable=SC2034
# Six hosts that were only enrolled, and a week's updates for them. Sourced in place of common.sh.
#   all            the package lab-lib, from an archive that docker1 serves over HTTP
#   node1, node2   a cluster, with the package linux-image-lab, which asks for a reboot
#   web1, store1   two resolvers, with the package lab-dns, whose upgrade stops them for a while
#   docker1        four good image updates, one that fails after migrating its data, and a database's major version
# The policy and the notifications are the default ones. The server's time zone decides whether it is night.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/services.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

all_hosts=(bastion node1 node2 store1 web1 docker1)
checks=(updates image-updates restarts services units containers compose compose-files files ports quorum qdevice qnetd
	dnsmasq saved-data package-log accounts sudoers)
projects=(blog notes photos wiki) password='lab password' watchers=()

clean_up() { [ ${#watchers[@]} = 0 ] || kill "${watchers[@]}"; }

# ---- the hosts

release() { deb_source=$1 pack "$@"; } # NAME VERSION
make_archive()
{
	local name
	mkdir -m 755 "$tmp/archive"
	for name in lab-lib linux-image-lab lab-dns; do release $name 1; done
	printf '%s\n' '#!/bin/sh' 'date +%s.%N >>/var/lib/upgraded' | add_file 755 DEBIAN/postinst
	release lab-lib 2
	printf '%s\n' '#!/bin/sh' 'touch /run/reboot-required' | add_file 755 DEBIAN/postinst
	release linux-image-lab 2
	printf '%s\n' '#!/bin/sh' 'systemctl stop dnsmasq; sleep 5; systemctl start dnsmasq' | add_file 755 DEBIAN/postinst
	release lab-dns 2
	tar -C "$tmp" --mode=a+r -cf - archive | on docker1 tar -C /opt -xf -
	on docker1 systemd-run -q -u archive busybox httpd -f -p 8099 -h /opt/archive
}

list_versions() # PATTERN
{
	local host
	on docker1 sh -c "cd /opt/archive; cat index-$1 >Packages"
	for host in "${all_hosts[@]}"; do
		on "$host" sh -ec "rm -f /etc/apt/sources.list.d/*
			echo 'deb [trusted=yes] http://docker1:8099 ./' >/etc/apt/sources.list
			echo 'Acquire::http::Proxy::docker1 DIRECT;' >/etc/apt/apt.conf.d/99lab; apt-get -qq update"
	done
}

make_hosts()
{
	local host name
	for host in web1 store1; do
		install_packages $host dnsmasq bind9-dnsutils
		printf '%s\n' no-resolv address=/example/192.0.2.1 | put_file $host /etc/dnsmasq.d/lab
		on $host sh -ec 'systemctl -q enable dnsmasq; systemctl restart dnsmasq'
	done
	make_archive
	list_versions 1
	for host in "${all_hosts[@]}"; do
		case $host in node*) name=linux-image-lab ;; web1 | store1) name=lab-dns ;; *) name=lab-lib ;; esac
		on "$host" sh -ec "apt-get -qqy install lab-lib $name; touch /run/not-rebooted" >/dev/null 2>&1 </dev/null
	done
	lend_curl docker1
	for name in "${projects[@]}" ledger; do
		publish "$name:1.0.0" old
		start_project "$name" "app=$name:1.0.0"
	done
	publish postgres:16 old 'ENV PGDATA=/data'
	start_project db db=postgres:16
	put_file docker1 /srv/ledger/app/rows <<<'old rows'
}

publish_updates()
{
	local name
	list_versions '[12]'
	for name in "${projects[@]}"; do publish "$name:1.0.1" new "LABEL name=$name"; done
	publish ledger:1.1.0 sick 'CMD ["/bin/sh", "-c", "echo migrated >/data/rows; exec /bin/run"]'
	publish postgres:17 new 'ENV PGDATA=/data'
	on docker1 /usr/local/lib/opsdeck/opsdeck-images refresh
	# The images have been known for longer than the minimum age.
	on docker1 find /var/lib/opsdeck-images -type f -exec sed -Ei "s/(\"seen\":\"?)[0-9]+/\\1$((EPOCHSECONDS - 5 * 86400))/g" {} +
	sweep
}

# set_local_time HH:MM: restart the server in the time zone in which it is now that time.
set_local_time()
{
	local ahead=$((($(date -ud "$1" +%s) - EPOCHSECONDS / 60 * 60 + 86400) % 86400))
	printf '%s\n' '[Service]' "Environment=TZ=LAB-$(date -ud @$ahead +%R)" |
		put_file bastion /etc/systemd/system/opsdeck.service.d/zone.conf
	on bastion sh -c 'systemctl daemon-reload; systemctl try-restart opsdeck 2>/dev/null || true'
}

make_week()
{
	local host
	lab_up
	make_hosts
	set_local_time 12:00
	enrol_hosts
	for host in "${all_hosts[@]}"; do
		on "$host" sh -ec 'chpasswd; echo "max ALL=(ALL:ALL) ALL" >/etc/sudoers.d/max' <<<"max:$password"
	done
	sweep
	estate_adopt
	publish_updates
	database=$(on docker1 docker inspect -f '{{.Id}} {{.State.StartedAt}}' db-db-1)
}

# ---- the operator

# Approve all routine updates for the window, in a terminal of 80 columns, and log out. $said is all that it has shown.
approve_the_week()
{
	screen_open week max "proposal review updates; echo ended with \$?; read -r _"
	tmux -L "$screen_of" resize-window -x 80 -y 200
	enter 'leave all' w
	enter 'own words' 'The weekly updates.'
	enter 'type 11 changes' '11 changes as myself'
	enter 'sudo password' "$password"
	screen_wait '^ended with 0' 120
	said=$(tmux -L "$screen_of" capture-pane -p -S - | sed '/^ended with/,$d')
	screen_close
}

# ---- what clients see

has_quorum() { on "$1" corosync-quorumtool -s 2>/dev/null | grep '^Quorate: *Yes' >/dev/null; }
resolves() { on store1 dig +short +time=2 +tries=1 "@$1" a.example | grep -x 192.0.2.1 >/dev/null; }

# Note each outage in $tmp/outages. Also boot the nodes, since a container does not start again by itself.
watch_the_night()
{
	local host
	touch "$tmp/outages" "$tmp/boots"
	while sleep 1; do
		has_quorum node1 || has_quorum node2 || echo quorum
		resolves web1 || resolves store1 || echo DNS
	done >>"$tmp/outages" &
	watchers+=($!)
	while sleep 3; do
		for host in node1 node2; do
			if is_down $host; then echo $host >>"$tmp/boots" && boot $host; fi
		done
	done &
	watchers+=($!)
}

proposals() { deck max proposal list --all; }
count_proposals() { proposals | grep -Ec "$1" || true; } # PATTERN
has_proposals() { [ "$(count_proposals "$2")" = "$1" ]; } # COUNT PATTERN
upgrades_on() { on "$1" sh -c 'cat /var/lib/upgraded 2>/dev/null | wc -l'; }
messages() { on bastion sh -c "cat $sent 2>/dev/null || true"; }

check_the_services()
{
	local name
	for name in "${projects[@]}"; do same "$(versions_of "$name")" new "the image of $name"; done
	same "$(on docker1 docker exec ledger-app-1 cat /version /data/rows | xargs)" 'old old rows' "the ledger"
	same "$(on docker1 docker inspect -f '{{.Id}} {{.State.StartedAt}}' db-db-1)" "$database" "the database"
	same "$(sort "$tmp/boots" | xargs)" 'node1 node2' "the reboots"
	same "$(cat "$tmp/outages")" '' "the outages"
}
