# shellcheck shell=bash
# Three web servers and other services on one host, with the programs that careless probes would harm.

tool_packages='apache2 caddy nginx-light php-fpm unbound dnsmasq redis-server mariadb-server p910nd fail2ban
python3-systemd nftables logrotate openssl vsftpd postfix dovecot-imapd dovecot-pop3d'
tool_fleet='tags: [linux]
params:
  urls: ["http://blog.example:8080/index.php two words", "http://localhost:7000/ hello", "http://@services@:8080/"]'

web_setup() # ROOT ADDRESS
{
	write "$1/srv/www/index.html" <<<hello
	write "$1/srv/www/index.php" <<<'<?php echo "two", " words";'
	write "$1/etc/apache2/ports.conf" <<<$'Listen 81\nListen 8443\n'"Listen $2:82"
	write "$1/etc/apache2/sites-available/000-default.conf" <<-END
		<VirtualHost *:81>
		ServerName shop.example
		Redirect / https://shop.example:8443/
		</VirtualHost>
		<VirtualHost *:81 $2:82>
		ServerName closed.example
		ServerAlias *.closed.example
		DocumentRoot /srv/www
		</VirtualHost>
		<IfModule mod_ssl.c>
		<VirtualHost _default_:8443>
		ServerName shop.example
		SSLEngine on
		SSLCertificateFile /etc/ssl/shop.pem
		ProxyPass "/api/" "http://127.0.0.1:7000/"
		</VirtualHost>
		</IfModule>
	END
	write "$1/etc/caddy/Caddyfile" <<-'END'
		{
		skip_install_trust
		#admin off
		}
		wiki.example, localhost:444 {
		tls internal
		reverse_proxy localhost:7000
		}
		http://plain.example:83 {
		respond hello
		}
	END
	write "$1/etc/nginx/sites-available/default" <<-'END'
		server {
		listen 8080;
		server_name blog.example;
		root /srv/www;
		index index.php;
		#return 302 /;
		location ~ \.php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php-fpm.sock; }
		}
		server { listen 8080; server_name staff.example; auth_basic staff; auth_basic_user_file /dev/null; }
	END
}

tool_setup() # ROOT HOST
{
	local units=$1/etc/systemd/system
	web_setup "$1" "$(host_addr "$2")"
	write "$units/app.service" <<<$'[Service]\nExecStart=python3 -m http.server -b 127.0.0.1 -d /srv/www 7000'
	write "$units/random.service" <<<$'[Service]\nExecStart=python3 -m http.server -b 127.0.0.1 -d /srv/www 0'
	write "$units/lazy.socket" <<<$'[Socket]\nListenStream=8000'
	write "$units/lazy.service" <<<$'[Service]\nExecStart=touch /run/woken'
	write "$units/printer.service" <<<$'[Service]\nExecStart=p910nd -d -f /srv/paper 0'
	write "$1/srv/paper" </dev/null
	write "$1/etc/mysql/mariadb.conf.d/99-lab.cnf" <<<$'[mysqld]\nbind-address = '"$(host_addr "$2")"
	write "$1/etc/unbound/unbound.conf" <<<'server: interface: 127.0.0.2 local-data: "example.com A 192.0.2.1"'
	write "$1/etc/dnsmasq.conf" <<<$'bind-dynamic\nno-resolv\ncache-size=0\nserver=127.0.0.2\naddn-hosts=/etc/hosts.lan'
	write "$1/etc/hosts.lan" <<<$'192.0.2.5 nas.lan\n192.0.2.6 tv.lan'
	{
		printf '[DEFAULT]\nbanaction = nftables\n[sshd]\nmode = aggressive\nbackend = systemd\n'
		printf '[%s]\nenabled = true\n' apache-auth nginx-{http-auth,botsearch,bad-request,limit-req}
		printf '[%s]\nenabled = true\nmode = aggressive\nbackend = systemd\n' postfix dovecot
	} | write "$1/etc/fail2ban/jail.local"
}

certificate() # NAME DAYS
{
	openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout /root/key -out /root/request
	openssl x509 -req -in /root/request -key /root/key -days "$2" | cat - /root/key >/etc/ssl/shop.pem
	systemctl reset-failed apache2
	systemctl restart apache2
}

listens() { ss -Htln "sport = $1" | grep .; }

restart_all()
{
	systemctl restart app random printer lazy.socket nginx apache2 caddy unbound dnsmasq redis-server mariadb vsftpd postfix dovecot
	until_true 30 listens 7000
}

tool_ready()
{
	mkdir -p /var/lock/p910nd /var/lock/subsys
	# With Debian's usual hosts file, fail2ban does not know the host's own address.
	printf '127.0.0.1 localhost\n127.0.1.1 services\n' >/etc/hosts
	a2enmod ssl proxy_http
	certificate shop.example 30
	restart_all
	systemctl restart fail2ban
	until_true 30 fail2ban-client status apache-auth
}

edit() # UNIT FILE SED_SCRIPT
{
	sed -i "$3" "$2"
	systemctl restart "$1"
}
edit_caddy() { edit caddy /etc/caddy/Caddyfile "$1"; }
edit_nginx() { edit nginx /etc/nginx/sites-available/default "$1"; }

break_redis()
{
	chmod 0 /var/lib/redis
	redis-cli bgsave
	until_true 10 sh -c 'redis-cli ping | grep MISCONF'
}

is_unharmed()
{
	set -x
	grep -q 'apache-auth. Ignore' /var/log/fail2ban.log # the jail has seen the probes
	no grep -E '\] (Found|Ban) ' /var/log/fail2ban.log
	# The greeting of a server that listens on its host's address is read from the loopback too.
	journalctl -u mariadb | grep "unauthenticated.*host: '\(localhost\|127.0.0.1\)'" >/dev/null
	no sh -c "journalctl -u mariadb | grep unauthenticated | grep -v -e localhost -e 127.0.0.1"
	[ ! -s /srv/paper ]
	[ ! -e /run/woken ]
}

# MariaDB blocks an address after 100 connections without a login.
tool_judge()
{
	do_it ': >/var/log/fail2ban.log' # fetching the host key has counted as a failed login
	for _ in {1..120}; do sweep; done
	do_it is_unharmed
}

turns services 'logrotate -f /etc/logrotate.conf; restart_all' true ok probed
turns services 'systemctl stop app' 'systemctl start app; until_true 30 listens 7000' \
	crit 'shop.example:8443/api/: HTTP 503; nothing listens on localhost:7000.*wiki.example/: HTTP 502'
turns services 'certificate shop.example -1' 'certificate shop.example 30' crit 'the certificate has expired'
turns services 'certificate other.example 30' 'certificate shop.example 30' crit 'the certificate is for another name'
turns services 'edit_caddy s/#admin/admin/' 'edit_caddy s/^admin/#admin/' crit '^crit caddy:2019: no longer listens'
turns services 'edit_nginx s/#return/return/' 'edit_nginx s/^return/#return/' crit '8080/: HTTP 302, but it redirects in a loop.*index.php: HTTP 302, but it redirects in a loop'
turns services 'systemctl stop "php*-fpm.service"' 'systemctl start --all "php*-fpm.service"' crit 'blog.example:8080/: HTTP 502'
turns services 'echo bye >/srv/www/index.html' 'echo hello >/srv/www/index.html' crit 'without the expected text'
turns services 'systemctl stop unbound' 'systemctl start unbound' crit 'does not resolve.*unbound:53: no longer listens'
turns services 'edit dnsmasq /etc/dnsmasq.conf s/hosts.lan/host.lan/' 'edit dnsmasq /etc/dnsmasq.conf s/host.lan/hosts.lan/' \
	crit 'dnsmasq:53/own-names: no longer served'
turns services 'edit dnsmasq /etc/hosts.lan /nas/d' true ok probed
turns services 'mv /usr/lib/postfix/sbin/smtpd /root; systemctl restart postfix' 'mv /root/smtpd /usr/lib/postfix/sbin; systemctl restart postfix' \
	crit ':25: listens, but it does not greet'
turns services 'echo "!include auth-sql.conf.ext" >/etc/dovecot/conf.d/99.conf; systemctl restart dovecot' \
	'rm /etc/dovecot/conf.d/99.conf; systemctl restart dovecot' crit 'dovecot:143: listens, but it does not greet.*dovecot:993'
turns services 'edit vsftpd /etc/vsftpd.conf "\$ a nopriv_user=gone"' 'edit vsftpd /etc/vsftpd.conf /=gone/d' crit 'vsftpd:21: listens, but it does not greet'
turns services break_redis 'chmod 750 /var/lib/redis; redis-cli save' crit 'redis-server:6379: MISCONF'
turns services 'redis-cli config set requirepass secret' 'systemctl restart redis-server' ok probed
turns services 'nft "table ip lab { chain input { type filter hook input priority 0; iif != lo tcp dport 443 drop; }; }"' \
	'nft delete table ip lab' crit 'wiki.example/: from the bastion: connection timed out'
