# shellcheck shell=bash disable=SC2154
# Pi-hole 6 for a lab host. Sourced after services.sh.
#
# Debian has no Pi-hole, so dnsmasq, on which FTL is built, stands in for it. To use the real program, set
# OPSDECK_LAB_PIHOLE to a directory with its installed files: programs, unit, and an empty gravity.db.

toml=/etc/pihole/pihole.toml real_pihole=${OPSDECK_LAB_PIHOLE:-}
totp_secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP

gravity_sql() { on "$1" runuser -u pihole -- pihole-FTL sqlite3 /etc/pihole/gravity.db "$2"; } # HOST SQL

# Like FTL 6.4.1, the stand-in notices a new pihole.toml within a second, writes dns.hosts to custom.list,
# opens the mode of pihole.toml when that list becomes empty, and serves expired answers. It has no API.
install_stand_in()
{
	put_file "$1" /usr/bin/pihole-FTL 0755 <<-'END'
		#!/bin/sh
		[ "$1" != sqlite3 ] || exec "$@"
		cd /etc/pihole
		umask 027
		array() { sed -n "/^\[dns\]/,/^\[dhcp\]/p" pihole.toml | sed -n "/^  $1 = \[\$/,/^  \]/ s/^ *\"\(.*\)\",*\$/\1/p"; }
		write_hosts() {
		  array hosts >list.tmp
		  cmp -s list.tmp hosts/custom.list && return
		  [ -s list.tmp ] || chmod 0644 pihole.toml
		  mv list.tmp hosts/custom.list
		}
		{
		  printf '%s\n' port=53 no-resolv use-stale-cache=3600 hostsdir=/etc/pihole/hosts host-record=pi.hole,127.0.0.1
		  array upstreams | sed 's/^/server=/'
		  array cnameRecords | sed 's/^/cname=/'
		  grep -q 'listeningMode = "BIND"' pihole.toml && printf '%s\n' interface=lo bind-interfaces
		  grep -q 'active = true' pihole.toml && sqlite3 gravity.db "SELECT 'address=/' || domain || '/#' FROM gravity, [group] WHERE enabled"
		} >dnsmasq.conf
		write_hosts
		while sleep 1; do write_hosts; done &
		exec /opt/pihole-FTL -k -C dnsmasq.conf --pid-file=
	END
	put_file "$1" /usr/local/bin/pihole 0755 <<-'END'
		#!/bin/sh
		pidof -q pihole-FTL || exec echo '  [✗] DNS service is NOT running'
		echo '  [✓] FTL is listening on port 53'
		grep -q 'active = true' /etc/pihole/pihole.toml || exec echo '  [✗] Pi-hole blocking is disabled'
		echo '  [✓] Pi-hole blocking is enabled'
	END
	printf '%s\n' [Service] User=pihole AmbientCapabilities=CAP_NET_BIND_SERVICE 'ExecStart=/usr/bin/pihole-FTL -f' \
		[Install] WantedBy=multi-user.target | put_file "$1" /etc/systemd/system/pihole-FTL.service
	on "$1" cp /usr/sbin/dnsmasq /opt/pihole-FTL
	on "$1" sqlite3 /etc/pihole/gravity.db 'CREATE TABLE gravity (domain, adlist_id); CREATE TABLE domainlist (domain);
		CREATE TABLE adlist (id, address, enabled DEFAULT 1); CREATE TABLE info (property, value);
		CREATE TABLE adlist_by_group AS SELECT 1 AS adlist_id, 0 AS group_id; CREATE TABLE [group] AS SELECT 0 AS id, 1 AS enabled'
}

write_settings()
{
	put_file "$1" $toml 0640 <<-END
		[dns]
		  upstreams = [
		    "127.0.0.1#5335"
		  ] ### CHANGED, default = []
		  hosts = [
		    "192.0.2.10 nas.home.example files.home.example",
		    "192.0.2.20 proxy.home.example"
		  ] ### CHANGED, default = []
		  interface = "lo"
		  listeningMode = "LOCAL"
		  cnameRecords = [
		    "wiki.home.example,proxy.home.example"
		  ] ### CHANGED, default = []
		  [dns.blocking]
		    active = true
		[dhcp]
		  hosts = []
		[ntp.sync]
		    active = false
		[webserver]
		  port = "8053"
		  [webserver.api]
		    totp_secret = "$totp_secret"
		[misc.check]
		    load = false
		    disk = 0
	END
}

restart_pihole()
{
	on "$1" sh -c 'systemctl reset-failed; systemctl restart pihole-FTL'
	until_true 60 "Pi-hole on $1" on "$1" dig @127.0.0.1 +time=1 +tries=1 pi.hole
	[ -z "$real_pihole" ] || until_true 60 "the API on $1" on "$1" curl -s http://localhost:8053/api/auth
}

# make_pihole HOST: its upstream is the unit "upstream", which gives one address for every name.
make_pihole()
{
	install_packages "$1" dnsmasq-base bind9-dnsutils sqlite3 procps ${real_pihole:+curl jq}
	on "$1" sh -ec 'useradd -r pihole; mkdir -p /etc/pihole/hosts
		systemd-run -q --unit=upstream dnsmasq -k -R -p 5335 -z -a 127.0.0.1 --local-ttl=300 -A "/#/198.51.100.7"'
	if [ -n "$real_pihole" ]; then
		tar -C "$real_pihole" -cf - . | on "$1" tar -C / -xf -
	else
		install_stand_in "$1"
	fi
	write_settings "$1"
	[ -z "$real_pihole" ] || on "$1" pihole-FTL --config webserver.api.password 'lab password' >/dev/null
	on "$1" sh -ec 'chown -R pihole: /etc/pihole; systemctl -q enable pihole-FTL'
	gravity_sql "$1" "INSERT INTO adlist (id, address) VALUES (1, 'https://lists.example/ads');
		INSERT INTO gravity VALUES ('ads1.example.net', 1), ('ads2.example.net', 1);
		REPLACE INTO info VALUES ('gravity_count', 2), ('updated', $(date +%s))"
	restart_pihole "$1"
}
