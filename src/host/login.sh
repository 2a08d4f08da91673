#!/bin/sh
# Reports that the login works, and what the host already has. login.c sets $reader and $apply to
# the names of opsdeck's accounts, $runner to the runner's path, and $tools to what it needs.
# shellcheck disable=SC2154
command -v sudo >/dev/null && echo opsdeck:sudo
{ id "$reader" && id "$apply"; } >/dev/null 2>&1 && echo opsdeck:accounts
[ ! -e "$runner" ] || echo opsdeck:runner
for tool in $tools; do
	command -v "$tool" >/dev/null || echo "opsdeck:lacks $tool"
done
command -v sudo >/dev/null && printf 'opsdeck:line read %s\n' /etc/sudoers '/etc/sudoers.d/*'
command -v apt-get >/dev/null && printf 'opsdeck:line may package %s\n' 'refresh all' 'upgrade *'
systemctl list-units --type=service --state=running,failed --plain --full --no-legend 2>/dev/null |
	while read -r unit _; do
		case $unit in systemd-* | dbus* | *getty* | *@* | run-* | opsdeck*) continue ;; esac
		# A unit that starts containers can be as good as root, whatever its name.
		case $(systemctl show -- "$unit" | grep '^Exec') in
		*docker* | *podman* | *containerd* | *nerdctl* | *crio* | *k3s* | *kubelet* | *lx[cd]* | *incus* | *nspawn*) continue ;;
		esac
		echo "opsdeck:line may unit restart $unit"
		[ "$(systemctl show --value -p CanReload -- "$unit")" != yes ] ||
			echo "opsdeck:line may unit reload $unit"
	done
{ command -v docker || command -v podman; } >/dev/null && echo 'opsdeck:line inspect container,container-log *'
for server in nginx apache2; do
	[ ! -d /var/log/$server ] || echo "opsdeck:line inspect log /var/log/$server/*error.log"
done
# The configuration of what is there, without folders of keys, and without files that change by themselves.
for path in /etc/ssh/sshd_config /etc/ssh/sshd_config.d /etc/fstab /etc/nftables.conf /etc/network/interfaces \
	/etc/nginx/nginx.conf /etc/nginx/conf.d /etc/nginx/sites-available /etc/nginx/sites-enabled /etc/caddy/Caddyfile \
	/etc/apache2/apache2.conf /etc/apache2/sites-available /etc/apache2/sites-enabled /etc/haproxy/haproxy.cfg \
	/etc/docker/daemon.json /etc/fail2ban/jail.local /etc/fail2ban/jail.d /etc/samba/smb.conf /etc/exports \
	/etc/postfix/main.cf /etc/unbound/unbound.conf /etc/unbound/unbound.conf.d /etc/dnsmasq.conf /etc/dnsmasq.d \
	/etc/bind/named.conf.local /etc/bind/named.conf.options /etc/corosync/corosync.conf \
	/etc/pve/storage.cfg /etc/pve/datacenter.cfg /etc/pve/jobs.cfg /etc/pve/firewall /etc/asterisk/pjsip.conf; do
	[ ! -e $path ] || [ -h $path ] || echo "opsdeck:watch $path"
done
for path in /opt/*/ /opt/*/*/ /srv/ /srv/*/ /srv/*/*/ "$HOME"/ "$HOME"/*/ "$HOME"/*/*/; do
	# Any account may have named the folder, and could add lines of its own with a line break.
	case $path in *[[:cntrl:]]*) continue ;; esac
	for name in compose.yaml compose.yml docker-compose.yaml docker-compose.yml compose.override.yaml compose.override.yml \
		docker-compose.override.yaml docker-compose.override.yml .env; do
		[ ! -f "$path$name" ] || printf 'opsdeck:watch %s\n' "$path$name"
	done
done
[ ! -d /etc/pve ] || echo opsdeck:watch /etc/pve/priv/authorized_keys
echo opsdeck:in
