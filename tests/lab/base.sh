# shellcheck shell=bash
# The base image that every lab host is an overlay over. Sourced by ./lab.
# The image's name carries a hash of its recipe: edit that and a new image is made.

# The image of most hosts is "base". That of docker1 and docker2 is "docker", and always Debian 13, which has Compose 2.
image=base

# for_host HOST COMMAND...: run it with that host's image and suite.
for_host()
{
	if [[ $1 = docker* ]]; then image=docker suite=trixie "${@:2}"; else "${@:2}"; fi
}

base_packages() # SUITE
{
	printf '%s\n' dbus openssh-server sudo cron iproute2 procps busybox-static
	if [ $image = docker ]; then
		printf '%s\n' docker.io docker-cli docker-compose docker-registry git
		return
	fi
	printf '%s\n' openssh-client iputils-ping \
		acl less tmux git ncurses-term ca-certificates gpg gpg-agent dropbear-bin tcsh \
		corosync corosync-qdevice corosync-qnetd \
		podman crun skopeo restic nginx-light nftables sqlite3 \
		libyaml-0-2 libsqlite3-0 libjq1 libjansson4 libmd4c0 libseccomp2 libexpat1 libncursesw6 libpq5
	case $1 in
	bookworm) printf '%s\n' libgit2-1.5 libssh2-1 libcurl4 libssl3 libutf8proc2 ;;
	*) printf '%s\n' libgit2-1.9 libssh2-1t64 libcurl4t64 libssl3t64 libutf8proc3 sudo-rs ;;
	esac
}

# Services of one role or another. Each host switches on its own.
base_role_services=(corosync.service corosync-qdevice.service corosync-qnetd.service
	nftables.service nginx.service podman.service podman.socket podman-auto-update.service
	podman-auto-update.timer podman-restart.service)

# What a container has no use for, or what would make two runs differ.
base_masked=(apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer
	dpkg-db-backup.timer systemd-resolved.service systemd-timesyncd.service
	console-getty.service getty.target systemd-networkd-wait-online.service
	systemd-modules-load.service)

base_hash()
{
	{
		declare -f base_packages base_install base_configure
		declare -p base_role_services base_masked
	} | sha256sum | cut -c1-10
}
base_name() { echo "$image-$suite-$(base_hash)"; }

# First repository address of LABEL among the machine's own apt sources.
apt_uri() # LABEL
{
	# shellcheck disable=SC2016 # apt expands these
	apt-get indextargets --format '$(ORIGIN)|$(LABEL)|$(REPO_URI)' 'Identifier: Packages' |
		awk -F'|' -v l="$1" '$1 == "Debian" && $2 == l && !n++ { print $3 }'
}

# Others who want the same image wait here.
base_make()
{
	local dir
	dir=$images/$(base_name)
	mkdir -p "$images"
	exec 7>"$images/$image-$suite.lock"
	flock 7
	if [ -d "$dir" ]; then
		touch "$dir"
	else
		say "making $dir (once; some minutes)"
		base_fresh "$dir" >"$dir.log" 2>&1 || {
			tail -n 15 "$dir.log" >&2
			skip "$dir could not be made; all of it is in $dir.log"
		}
		rm "$dir.log"
		base_prune "$dir"
	fi
	exec 7>&-
}

# Install a minimal Debian $suite from this machine's apt sources.
bootstrap() # ROOT PACKAGE,...
{
	local mirror security proxy
	[ -n "$(apt_uri Debian)" ] || apt-get update -qq
	mirror=${OPSDECK_LAB_MIRROR:-$(apt_uri Debian)}
	security=$(apt_uri Debian-Security)
	proxy=$(apt-config dump --format '%v' Acquire::http::Proxy)
	[ -z "$proxy" ] || export http_proxy=${http_proxy:-$proxy}
	[ -n "$mirror" ] || {
		echo "no Debian mirror in this machine's apt sources (OPSDECK_LAB_MIRROR names one)"
		return 1
	}
	# Without our locks: mmdebstrap passes a descriptor to sh, which knows none above 9.
	env -u TMPDIR mmdebstrap --variant=minbase --include="$2" --dpkgopt=force-unsafe-io "$suite" "$1" \
		"deb $mirror $suite main" ${security:+"deb $security $suite-security main"} 7>&- 8>&- 9>&-
}

base_fresh() # DIR
{
	local new=$1.new
	rm -rf --one-file-system "$new"
	base_install "$new" && base_configure "$new" && mv -T "$new" "$1"
}

image_unused() # DIR: for a day, and below no host that is mounted
{
	[ -n "$(find "$1" -maxdepth 0 -mtime +0 2>/dev/null)" ] && ! grep -qE "lowerdir=([^,]*:)?$1[,:]" /proc/mounts
}

# Images of this suite that nobody used for a day: another work tree may have another recipe.
base_prune() # CURRENT
{
	local old
	for old in "$images/$image-$suite"-??????????; do
		[ "$old" = "$1" ] || ! image_unused "$old" || rm -rf --one-file-system "$old"
	done
}

base_install() # ROOT
{
	local root=$1
	bootstrap "$root" "systemd,systemd-sysv,$(base_packages "$suite" | paste -sd,)" || return
	rm -f "$root"/etc/ssh/ssh_host_* "$root/etc/resolv.conf"
}

base_configure() # ROOT
{
	local root=$1 user
	[ $image != base ] || systemctl --root="$root" disable "${base_role_services[@]}" || return
	systemctl --root="$root" mask "${base_masked[@]}" || return
	systemctl --root="$root" enable systemd-networkd.service ssh.service cron.service || return
	write "$root/etc/systemd/system.conf.d/lab.conf" <<-'END'
		[Manager]
		DefaultTimeoutStopSec=5s
	END
	write "$root/etc/systemd/journald.conf.d/lab.conf" <<-'END'
		[Journal]
		Storage=volatile
		RuntimeMaxUse=16M
	END
	: >"$root/etc/machine-id"
	: >"$root/etc/fstab"

	# The uids are fixed so that keys can be put into a host before it boots.
	for user in opsdeck-read:901 opsdeck-apply:902 max:1000 luna:1002; do
		chroot "$root" /usr/sbin/useradd -m -s /bin/bash -u "${user#*:}" -U "${user%:*}" || return
	done
	write "$root/etc/sudoers.d/max" 0440 <<-'END'
		max ALL=(ALL:ALL) NOPASSWD: ALL
	END

	# podman inside nspawn: no keyring, no cgroup of its own, no overlay on overlay.
	write "$root/etc/containers/containers.conf" <<-'END'
		[containers]
		keyring = false
		cgroups = "disabled"
		netns = "host"
		log_driver = "k8s-file"

		[engine]
		cgroup_manager = "cgroupfs"
		events_logger = "file"
		runtime = "crun"
	END
	write "$root/etc/containers/storage.conf" <<-'END'
		[storage]
		driver = "vfs"
		graphroot = "/var/lib/containers/storage"
		runroot = "/run/containers/storage"
	END
}
