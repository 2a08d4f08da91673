#!/bin/sh
# For kinds whose object is a path.
# shellcheck disable=SC2154,SC2034
parent=${object%/*}
parent=${parent:-/}
name=./${object##*/}

enter() {
	[ -d "$parent" ] || refuse "the folder $parent is missing"
	enter_folder "$parent" || refuse_way -x "$parent"
}
open_path() {
	open_file "$object" || refuse_way -r "$object"
	held=/proc/self/fd/3
	[ -d $held ] || [ "$(stat -Lc %h $held)" = 1 ] || refuse "it has more than one name (a hard link)"
}
refuse_way() {
	test "$@" || refuse "$2 cannot be opened"
	refuse_link
}
refuse_link() { refuse "it is reached through a link: use the real path${1:+, $1}"; }
exists() { "$@" test -e "$object" || "$@" test -h "$object"; }
# The cluster file system of Proxmox decides owners and modes itself.
is_clustered() { case $object in /etc/pve/*) ;; *) return 1 ;; esac; }
# name_of passwd|group ID
name_of() { getent "$1" "$2" 2>/dev/null | cut -d : -f 1 | grep . || echo "$2"; }

# To replace the path in one go, make $staged in a folder that only we can enter. Another folder of
# root may be put in its place, so no file there may have that name.
stage=.opsdeck-$(printf %s "${dir%/*}" | sum | cut -c 1-12)
staged=$stage.new
enter_stage() {
	remove_stage
	mkdir -m 700 "$stage"
	{ enter_folder "$stage" && [ "$(stat -c %u:%A . | tr S -)" = "$(id -u):drwx------" ]; } ||
		refuse "somebody has swapped a folder"
}
leave_stage() {
	mv -T "$staged" "../$name"
	cd -P .. || exit
	rmdir "$stage"
	sync .
}
# Somebody else may have given a folder this name, so remove only what we leave behind.
remove_stage() {
	(enter_folder "$stage" && rm -f "$staged") 2>/dev/null || true
	rmdir "$stage" 2>/dev/null || ! is_clustered || rm -f "$stage"
}

# refuse_links PATH: name its first link, and tell nothing about what lies behind it.
refuse_links() {
	above=$1 link=''
	while [ -n "$above" ]; do
		[ ! -h "$above" ] || link=$above
		above=${above%/*}
	done
	[ -n "$link" ] || return 0
	if is_root && ! is_clustered; then set -- as_nobody; fi
	real=$("$@" readlink -f "$link" 2>/dev/null) || refuse_link
	refuse_link "$real${object#"$link"}"
}

# True if every account can look the path up.
is_reachable() {
	above=$parent
	until [ "$above" = / ] || as_nobody test -e "$above" -o -h "$above" 2>/dev/null; do
		above=$(dirname "$above")
	done
	as_nobody test -x "$above" 2>/dev/null
}

# Tell the review if the path can lock people out, and who has to read it first.
show_lockout() {
	stem=${object##*/}
	stem=${stem%.conf}
	case $object in
	/etc/ssh/sshd_config* | /etc/ssh/ssh_host_*key*) show_needs reload ssh.service sshd.service ;;
	/etc/nftables* | /etc/sysconfig/nftables.conf) show_needs reload nftables.service ;;
	/etc/iptables/* | /etc/sysconfig/ip*tables) show_needs reload netfilter-persistent.service iptables.service ;;
	/etc/ufw/*) show_needs reload ufw.service ;;
	/etc/firewalld/*) show_needs reload firewalld.service ;;
	/etc/fail2ban/*) show_needs reload fail2ban.service ;;
	/etc/network/interfaces*) show_needs reload networking.service ;;
	/etc/systemd/network/*.link | /etc/netplan/* | /etc/NetworkManager/system-connections/*)
		show_access
		echo needs
		;;
	/etc/systemd/network/*) show_needs reload systemd-networkd.service ;;
	/etc/dhcpcd.conf) show_needs reload dhcpcd.service ;;
	/etc/wireguard/*.conf) show_needs restart "wg-quick@$stem.service" ;;
	/etc/openvpn/server/*.conf) show_needs restart "openvpn-server@$stem.service" ;;
	/etc/openvpn/client/*.conf) show_needs restart "openvpn-client@$stem.service" ;;
	/etc/openvpn/*.conf) show_needs restart "openvpn@$stem.service" ;;
	/etc/default/* | /etc/sysconfig/* | /etc/conf.d/*) ! names_access "$stem" || show_needs restart "$stem.service" ;;
	/etc/systemd/system/*)
		stem=${object#/etc/systemd/system/}
		stem=${stem%%.d/*}
		! names_access "$stem" || show_needs restart "$stem"
		;;
	/etc/pve/*.fw | /etc/sudo* | /etc/doas.conf | /etc/pam.* | /etc/security/* | /etc/nsswitch.conf | /etc/ssh/* | /etc/dropbear/* | \
		/etc/passwd | /etc/shadow | /etc/group | /etc/shells | /etc/nologin | /etc/hosts.allow | /etc/hosts.deny | \
		*/authorized_keys* | */.ssh/*) show_access ;;
	esac
}

# Set $validator to the command that tests this file, or to nothing.
find_validator() {
	case $object in
	/etc/ssh/sshd_config | /etc/ssh/sshd_config.d/*) validator='sshd -t' ;;
	/etc/sudoers | /etc/sudoers.d/*)
		validator='visudo -c'
		if sudo -V 2>&1 | grep -q sudo-rs && command -v visudo-rs >/dev/null; then
			validator='visudo-rs -c'
		fi
		;;
	/etc/nginx/*) validator='nginx -t' ;;
	/etc/nftables.conf) validator='nft -c -f /etc/nftables.conf' ;;
	*/compose.y*ml | */docker-compose.y*ml)
		validator="docker compose -f $object config -q"
		[ "$verb" != remove ] && docker compose version >/dev/null 2>&1 || validator=
		# It can be made to read any file, which a line for this one alone must not allow.
		! has_line "$kind" "$verb" "$object" '' || has_line compose up "$parent" '' || validator=
		;;
	*) validator= ;;
	esac
	command -v "${validator%% *}" >/dev/null 2>&1 || validator=
}
show_validator() {
	find_validator
	[ -z "$validator" ] || echo "note \`$validator\` must accept it"
}
# A validator can be made to quote any file, so only a line number leaves the host.
run_validator() {
	find_validator
	[ -n "$validator" ] || return 0
	if $validator >"$dir/validator" 2>&1; then
		echo "\`$validator\` accepts it"
		return
	fi
	line=$(grep -F "$object" "$dir/validator" | sed -n 's/.*\(line \|[a-z]:\)\([0-9]\{1,6\}\).*/ at line \2/p' | head -n 1)
	refuse "\`$validator\` finds a mistake$line; to see it, run there: sudo cat $dir/validator"
}
