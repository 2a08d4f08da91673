#!/usr/bin/env bash
# quiet_hour.sh BUILD [MINUTES]: an hour of ordinary life, in real time, sends no message. A real outage afterwards does.
# The hosts were only enrolled, and have their default checks.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/../lab/services.sh" "$@"

minutes=${2:-60} checks=()
web1_packages+=(logrotate mariadb-server fail2ban python3-systemd)

# Each event is "HOST COMMAND".
events=(
	'web1 systemctl restart slow'
	'web1 systemctl restart nginx'
	"docker1 docker compose -f $compose restart"
	'web1 logrotate -f /etc/logrotate.conf'
	'web1 systemctl restart random'
	'web1 systemctl restart postgresql'
	"docker1 docker compose -f $compose up -d --force-recreate"
	'web1 systemctl restart shop api'
	'web1 systemctl reload nginx ssh'
	'web1 systemctl restart mariadb'
	'bastion systemctl restart opsdeck'
)

add_ordinary_services()
{
	start_app slow LISTEN=127.0.0.1:8001
	on web1 sh -c 'echo DELAY=70 >>/etc/slow.conf'
	start_app random LISTEN=0.0.0.0:0
	put_file web1 /etc/nginx/conf.d/more.conf <<-'END'
		server { listen 80; server_name slow.example; location / { proxy_pass http://127.0.0.1:8001; } }
		server { listen 80; server_name staff.example; auth_basic Staff; auth_basic_user_file /dev/null; }
	END
	put_file web1 /etc/mysql/mariadb.conf.d/99-lab.cnf <<<$'[mysqld]\nbind-address = 0.0.0.0'
	{
		printf '[DEFAULT]\nbanaction = nftables\n[sshd]\nmode = aggressive\nbackend = systemd\n'
		printf '[%s]\nenabled = true\n' nginx-{http-auth,botsearch,bad-request}
	} | put_file web1 /etc/fail2ban/jail.local
	on web1 systemctl restart nginx mariadb fail2ban
}

lab_up
make_web1
make_docker1
add_ordinary_services
# The images of the lab have no package lists, which is rightly reported.
install_packages bastion tree
install_packages docker1 tree
enrol_hosts
# The lab's hosts share the processors of this machine with other tests.
as max env VISUAL="sed -i '\$a defaults: {all: {without: [load, pressure]}}'" opsdeck repo edit -m 'a busy machine' --yes </dev/null >/dev/null
sweep
deck max get services
holds "$(visit http://staff.example/)" ^401 "the site with a password"

# The pause is not a whole minute, so the events meet the sweeps at different moments.
for ((end = SECONDS + minutes * 60, count = 0; SECONDS < end; count++)); do
	read -r host command <<<"${events[count % ${#events[@]}]}"
	on "$host" sh -c "$command" >"$tmp/log" 2>&1 || fail "$command: $(cat "$tmp/log")"
	sleep 47
done
say "$count events in $minutes minutes"
deck max history web1

same "$(on bastion sh -c "cat $sent 2>/dev/null; true")" '' "the messages"
for jail in sshd nginx-{http-auth,botsearch,bad-request}; do
	holds "$(on web1 fail2ban-client status "$jail")" 'Total banned:\s+0$' "the jail $jail"
done
lacks "$(on web1 journalctl -u mariadb)" 'Aborted connection' "MariaDB's log"
lacks "$(on web1 journalctl -u printer)" request "what the printer has received"

began=$SECONDS
on web1 touch /run/shop/crash
until_true 240 "the alarm" was_sent 'shop.example/: HTTP 502'
say "a real outage was reported after $((SECONDS - began)) s"
