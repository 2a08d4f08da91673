#!/usr/bin/env bash
# Wrong files that would fail only at the next start, each with its real program, and units that consist of others.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

packages='apache2 bind9 caddy dnsmasq haproxy logrotate mariadb-server php-fpm postgresql rsyslog samba-common-bin unbound'

host_keys() { echo 'tags: [linux]'; }
boundary_of() { printf '%s\n' 'inspect command' 'inspect journal postgresql*' 'read /var/spool/cron/crontabs/root' 'may file * /*' 'may unit * *'; }
prepare_hosts()
{
	if on web1 test -d /etc/postgresql; then return; fi
	serve_package "$packages" web1
	printf '#!/bin/sh\nexit 101\n' | on web1 install /dev/stdin /usr/sbin/policy-rc.d
	on web1 sh -ec "apt-get update; DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-unsafe-io \
		--no-install-recommends install $packages" >"$tmp/apt" 2>&1 || skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
}

write() { printf 'file: %s, content: "%s\\n"' "$1" "$2"; }
query() { on web1 runuser -u postgres -- psql -XAtc "$1" 2>/dev/null; }

# validates PATH RIGHT WRONG [LINE]
validates()
{
	say "$1"
	change committed "$(write "$1" "$2")"
	holds "$said" 'accepts it' "the right file"
	change rolled-back "$(write "$1" "$3")"
	holds "$said" "finds an error${4:+ at line $4;}" "the wrong file"
}

all_hosts=(bastion web1 docker1) checks=(sudoers)
estate_make
keep_logins
version=$(on web1 ls /etc/postgresql)
cluster=/etc/postgresql/$version/main
on web1 systemctl start postgresql

say "the enrolment offers the units of PostgreSQL"
offered=$(on web1 sh <"$lab_dir/../../src/host/login.sh")
holds "$offered" "may unit restart postgresql@$version-main.service" "the offered lines"
holds "$offered" 'may unit reload postgresql.service' "the offered lines"
lacks "$offered" 'user@|getty' "the offered lines"

say "a wrong setting of PostgreSQL is never loaded"
for verb in restart reload; do
	change rolled-back "file: $cluster/postgresql.conf, edit: [{old: 'shared_buffers = 128MB', new: 'shared_buffers = 256M'}]" \
		"unit: postgresql.service, do: $verb"
	holds "$said" 'postgres .* finds an error at line [0-9]+' "the reason"
done

say "the validator of PostgreSQL cannot read root's files"
on web1 install -m 600 /dev/null /etc/closed.conf
change rolled-back "$(write "$cluster/conf.d/a.conf" "include '/etc/closed.conf'")"

say "a cluster that does not start fails the step of postgresql.service"
change rolled-back "$(write "$cluster/conf.d/a.conf" "shared_preload_libraries = 'absent'")" 'unit: postgresql.service, do: restart'
holds "$said" "postgresql@$version-main.service, which is a part of it, is failed" "the reason"
same "$(query 'SELECT 1')" 1 "the cluster after the rollback"
holds "$said" 'could not access file "absent"' "the journal"

say "a journal that the boundary does not open is not shown"
change rolled-back "$(write /etc/systemd/system/app.service '[Service]\nExecStart=/bin/ls /treasure')" 'unit: app, do: start'
lacks "$said" treasure "the journal"

say "a cluster that was broken before does not block a change"
on web1 sh -ec "[ -d ${cluster%/*}/old ] || pg_createcluster $version old -- --no-sync >/dev/null
	echo work_mem=wrong >${cluster%/*}/old/conf.d/a.conf; systemctl daemon-reload; ! systemctl restart postgresql@$version-old 2>/dev/null"
change committed "$(write "$cluster/conf.d/a.conf" 'shared_buffers = 64MB')" 'unit: postgresql.service, do: restart'
same "$(query 'SHOW shared_buffers')" 64MB "the new setting"

say "root's crontab can be edited, unless it has a variable that may be secret"
crontab=/var/spool/cron/crontabs/root
printf 'PING=abc\n0 3 * * * true\n' | on web1 crontab -
propose_steps "$(write $crontab '0 5 * * * true')"
review "$id"
lacks "$view" PING "the review of a crontab"
on web1 sh -ec 'crontab -r; EDITOR="sleep 1; sed -i \"1i 0 3 * * * true\"" crontab -e' 2>/dev/null
change committed "file: $crontab, edit: [{old: '0 3', new: '0 4'}]"
holds "$(on web1 crontab -l)" '^0 4 ' "the crontab"
on web1 crontab -r
validates $crontab '0 3 * * * true' '0 3 * * true'
same "$(on web1 stat -c %a $crontab)" 600 "the mode of a new crontab"

validates "$cluster/conf.d/a.conf" 'work_mem = 8MB' '\nwork_mem = 8M' 2
# Other roles can leave such traps for a superuser's query.
query "CREATE FUNCTION trap(text, int) RETURNS text LANGUAGE sql AS 'SELECT (1 / 0)::text';
	CREATE OPERATOR public.|| (leftarg = text, rightarg = int, function = trap);
	ALTER DATABASE postgres SET role = pg_monitor" >/dev/null
validates "$cluster/pg_hba.conf" 'local all all peer' 'local all all peer\nhost all all 10.0.0.1 md5' 2
validates /etc/apache2/conf-enabled/a.conf 'TraceEnable off' 'TraceEnabled off' 1
validates /etc/bind/named.conf.local 'acl lan { 10.0.0.0/8; };' 'acl lan { 10.0.0.0/8 };' 1
validates /etc/caddy/Caddyfile ':81\nfile_server' ':81\nfileserver' 2
validates /etc/dnsmasq.d/a.conf 'cache-size=100' 'cachesize=100' 1
validates /etc/fstab 'tmpfs /mnt/new tmpfs defaults 0 0' 'tmpfs /mnt tmpfs defaults, nosuid 0 0' 1
validates /etc/fstab 'UUID=12 /mnt ext4 nofail 0 0' 'UUID=12 /mnt ext4 defaults 0 0' 1
validates /etc/haproxy/haproxy.cfg 'frontend a\n bind :82' 'frontend a\n bind :82\n default_backend absent'
validates /etc/logrotate.d/app '/var/log/app {\nmissingok\nrotate 4\n}' '/var/log/app {\nmissingok\nrotate four\n}' 3
validates /etc/mysql/conf.d/a.cnf '[mysqld]\nmax_connections = 50' '[mysqld]\nmaxconnections = 50' 2
validates "/etc/php/$(on web1 ls /etc/php)/fpm/pool.d/z.conf" '[www]\npm.max_children = 9' '[www]\npm.max_childs = 9' 2
validates /etc/rsyslog.d/a.conf 'mail.* /var/log/a' 'action('
validates /etc/samba/smb.conf '[global]\nread only = yes' '[global]\nread only = ja'
host=docker1 validates /etc/docker/daemon.json '{\"storage-driver\": \"vfs\"}' '{\"storage-drivers\": \"vfs\"}'

say "a rough validator that failed before does not block a change"
on web1 rm -f /var/lib/unbound/root.key
change committed "$(write /etc/unbound/unbound.conf.d/a.conf 'server:')"
holds "$said" 'failed before this step too' "the output"
on web1 rm /etc/unbound/unbound.conf.d/root-auto-trust-anchor-file.conf
validates /etc/unbound/unbound.conf.d/a.conf 'server:\n prefetch: yes' 'server:\n prefech: yes' 2

say "the host name follows its file"
host_name() { on web1 uname -n; }
on web1 sh -c 'echo 127.0.1.1 shop1 >>/etc/hosts'
change rolled-back "$(write /etc/hostname 'not a name')"
back_and_forth host_name "$(write /etc/hostname shop1)"
say "done"
