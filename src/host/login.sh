#!/bin/sh
# Reports that the login works, and what the host already has. It changes nothing.
# operator_login.c sets
# $reader and $apply to the server's logins, $runner to the runner's path, and $tools to what the
# runner needs.
# shellcheck disable=SC2154,SC3043 # dash and BusyBox ash have local
PATH=$PATH:/usr/sbin:/sbin

say() {
	printf 'opsdeck:%s\n' "$*"
}

has_program() {
	command -v "$1" >/dev/null
}

report_installed() {
	local tool
	for tool in sudo useradd; do
		if has_program $tool; then
			say has $tool
		fi
	done
	if id "$reader" >/dev/null 2>&1 && id "$apply" >/dev/null 2>&1; then
		say has accounts
	fi
	if [ -e "$runner" ]; then
		say has runner
	fi
	# The programs of BusyBox have no --version.
	if { setpriv --version && prlimit --version && flock --version; } >/dev/null 2>&1; then
		say has util-linux
	fi
	for tool in $tools; do
		if ! has_program "$tool"; then
			say lacks "$tool"
		fi
	done
	if [ -e /etc/pve/corosync.conf ]; then
		say cluster "$(sed -n 's/^[[:space:]]*cluster_name://p' /etc/corosync/corosync.conf 2>/dev/null)"
	fi
}

# Debian's cron logs no exit statuses by default. A log level that somebody has chosen is left alone.
report_quiet_cron() {
	if [ -e /etc/debian_version ] && [ -d /run/systemd/system ]; then
		case $(tr '\0' ' ' <"/proc/$(systemctl show --value -p MainPID cron.service)/cmdline") in
		*L*) ;;
		*bin/cron\ *) say has quiet-cron ;;
		esac
	fi
} 2>/dev/null

# Several SSH servers may be installed. The one that counts is an ancestor of this shell.
report_ssh_server() {
	local pid=$$ name
	while read -r name <"/proc/$pid/comm"; do
		case $name in
		sshd* | dropbear | tailscaled)
			say has "$name"
			return
			;;
		esac
		pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
	done
} 2>/dev/null

# Only root can ask sshd for its settings. Other logins can usually read its files, which is enough for a warning.
sshd_settings() {
	local file client="${SSH_CONNECTION%% *}"
	if [ "$(id -u)" = 0 ]; then
		sshd -T -C "user=$1,host=$client,addr=$client" | awk '{ $1 = tolower($1); print }'
	else
		for file in /etc/ssh/sshd_config.d/*.conf /etc/ssh/sshd_config; do
			awk '{ gsub(/[="]/, " "); $1 = tolower($1) } $1 == "match" { exit } { print }' "$file"
		done
	fi
} 2>/dev/null

# is_allowed LOGIN KEYWORD NAME...: true if sshd has no such list, or if it matches one of the names.
is_allowed() (
	patterns=$(sshd_settings "$1" | sed -n "s/^$2 //p")
	set -f
	shift 2
	for pattern in ${patterns:-*}; do
		for name; do
			# shellcheck disable=SC2254 # it is a pattern
			case $name in
			${pattern%@*}) return 0 ;;
			esac
		done
	done
	return 1
)

report_barred_logins() {
	local login
	for login; do
		# shellcheck disable=SC2046 # one word for each group
		if ! is_allowed "$login" allowusers "$login" ||
			! is_allowed "$login" allowgroups "$login" $(id -Gn "$login" 2>/dev/null); then
			say barred "$login"
		fi
	done
}

offer_unit() {
	case $1 in
	systemd-* | dbus* | *getty* | run-* | opsdeck*) return ;;
	# These instances belong to one login or connection.
	user*@* | ssh*@* | *@*:* | *@[0-9]*-[0-9]*) return ;;
	esac
	# A unit that starts containers can be as good as root, whatever its name.
	case $(systemctl show -- "$1" | grep '^Exec') in
	*docker* | *podman* | *containerd* | *nerdctl* | *crio* | *k3s* | *kubelet* | *lx[cd]* | *incus* | *nspawn*) return ;;
	esac
	say line may unit restart "$1"
	if [ "$(systemctl show --value -p CanReload -- "$1")" = yes ]; then
		say line may unit reload "$1"
	fi
}

# Print the listed units, and with an instance like postgresql@15-main the unit that controls them all.
with_parents() {
	local unit
	while read -r unit _; do
		printf '%s\n' "$unit"
		case $unit in
		*@*)
			if [ -n "$(offer_unit "$unit")" ]; then
				systemctl show --value -p PartOf -- "$unit" | grep -xF "${unit%%@*}.service"
			fi
			;;
		esac
	done
}

offer_boundary_lines() {
	local unit server
	if has_program sudo; then
		say line read /etc/sudoers
		say line read '/etc/sudoers.d/*'
	fi
	if [ -d /var/spool/cron/crontabs ]; then
		say line read /var/spool/cron/crontabs/root
	fi
	if has_program apt-get; then
		say line may package refresh all daily=true
		say line may package upgrade '*' 'offer=*' 'except=*'
	fi
	systemctl list-units --type=service --state=running,failed --plain --full --no-legend 2>/dev/null |
		with_parents | sort -u | while read -r unit; do
			offer_unit "$unit"
		done
	if has_program docker || has_program podman; then
		say line may container restart '*' 'engine=*' 'stays=*'
		say line inspect container,container-log '*'
	fi
	for server in nginx apache2; do
		if [ -d /var/log/$server ]; then
			say line inspect log "/var/log/$server/*error.log"
		fi
	done
}

# Suggest configuration files to watch, but no directories of keys or files that change by
# themselves.
offer_configuration() {
	local path
	for path in /etc/ssh/sshd_config /etc/ssh/sshd_config.d /etc/fstab /etc/nftables.conf /etc/network/interfaces \
		/etc/nginx/nginx.conf /etc/nginx/conf.d /etc/nginx/sites-available /etc/nginx/sites-enabled /etc/caddy/Caddyfile \
		/etc/apache2/apache2.conf /etc/apache2/sites-available /etc/apache2/sites-enabled /etc/haproxy/haproxy.cfg \
		/etc/docker/daemon.json /etc/fail2ban/jail.local /etc/fail2ban/jail.d /etc/samba/smb.conf /etc/exports \
		/etc/postfix/main.cf /etc/unbound/unbound.conf /etc/unbound/unbound.conf.d /etc/dnsmasq.conf /etc/dnsmasq.d \
		/etc/bind/named.conf.local /etc/bind/named.conf.options /etc/asterisk/pjsip.conf; do
		if [ -e $path ] && [ ! -h $path ]; then
			say watch $path
		fi
	done
}

# The settings of a Proxmox VE cluster that change only when somebody changes them. Those of guests, HA resources
# and replication also change with a backup or a migration. Files that can have secrets stay private.
offer_cluster_files() {
	local name
	for name in corosync.conf datacenter.cfg jobs.cfg storage.cfg ha/groups.cfg ha/rules.cfg; do
		say watch /etc/pve/$name
		say line read /etc/pve/$name
	done
	for name in firewall user.cfg domains.cfg vzdump.cron priv/authorized_keys; do
		say watch /etc/pve/$name
	done
	say line read '/etc/pve/firewall/*.fw'
	if [ -e /etc/pve/corosync.conf ] && [ -r /etc/corosync/corosync.conf ]; then
		say corosync "$(sha256sum </etc/corosync/corosync.conf | cut -c 1-64)"
	fi
}

offer_compose_files() {
	local path name
	for path in /opt/*/ /opt/*/*/ /srv/ /srv/*/ /srv/*/*/ "$HOME"/ "$HOME"/*/ "$HOME"/*/*/; do
		# Any account may have named the directory, and could add lines of its own with a line break.
		case $path in *[[:cntrl:]]*) continue ;; esac
		for name in compose.yaml compose.yml docker-compose.yaml docker-compose.yml compose.override.yaml \
			compose.override.yml docker-compose.override.yaml docker-compose.override.yml .env; do
			if [ -f "$path$name" ]; then
				say watch "$path$name"
			fi
		done
	done
}

report_installed
report_quiet_cron
report_ssh_server
report_barred_logins opsdeck-read opsdeck-apply
# This one stops the enrolment, so it must be certain.
if [ "$(id -u)" = 0 ]; then
	report_barred_logins opsdeck-jump
fi
offer_boundary_lines
offer_configuration
offer_compose_files
if [ -d /etc/pve ]; then
	offer_cluster_files
elif [ -f /etc/corosync/corosync.conf ]; then
	say watch /etc/corosync/corosync.conf
fi
say in
