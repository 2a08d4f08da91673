# shellcheck shell=bash
# Turns a running lab host into a small system. Sourced by test_*.sh, after common.sh.

# make_busybox HOST: like a router. Port 22 leads to dropbear in /small, a root directory with BusyBox and nothing else.
# The only login is root, with the keys of max, read and apply. The ed25519 host key stays.
make_busybox()
{
	on "$1" bash -eu <<-'END' || fail "make_busybox $1"
		mkdir -p /small/{bin,sbin,usr/bin,usr/sbin,etc/dropbear,root/.ssh,proc,sys,dev,tmp,var/log,var/run}
		mount --bind /small /small
		cd /small
		chmod 1777 tmp
		chmod 0700 root root/.ssh
		cp -L --parents /bin/busybox /usr/sbin/dropbear $(ldd /usr/sbin/dropbear | grep -o '/[^ ]*') .
		for name in $(busybox --list-full); do [ -e "$name" ] || ln -s /bin/busybox "$name"; done
		for name in proc sys dev; do mount --rbind /$name $name; done
		echo root:x:0:0:root:/root:/bin/sh >etc/passwd
		echo root:x:0: >etc/group
		cat /home/{max,opsdeck-read,opsdeck-apply}/.ssh/authorized_keys >root/.ssh/authorized_keys 2>/dev/null || true
		dropbearconvert openssh dropbear /etc/ssh/ssh_host_ed25519_key etc/dropbear/key >/dev/null 2>&1
		systemctl -q stop ssh.service
		systemd-run -q -u small chroot /small /usr/sbin/dropbear -F -E -s -r /etc/dropbear/key
	END
	until_true 60 "dropbear on $1" on "$1" test -s /small/var/run/dropbear.pid
}

make_tcsh() # HOST USER
{
	on "$1" usermod -s /usr/bin/tcsh "$2"
}
