#!/bin/sh
# Print apt's simulation of a full upgrade, and these lines:
#
#   Held Inst ...                      what apt would install if no package were on hold
#   Package NAME WANT SOURCE HOMEPAGE  about a package that has an update; WANT is "hold" if it is on hold
#   Security NAME                      its update includes a version from a security archive
#   Reboots NAME                       the script of this package can ask for a reboot
#   Reboot TIME                        the host, which has booted at that time, needs a reboot
#   Attended WHY                       it cannot boot without a person
#   Stale                              a review has found that the archive lacks a file of the present lists
#   Refreshing                         the lists are refreshed every day, and were since the last edit of a source
#   Proxmox                            it is a node of Proxmox VE
#   PBS                                it is a Proxmox Backup Server
#   Unenrolled                         opsdeck cannot install packages here
# shellcheck disable=SC3043 # dash has local
set -f
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin

simulate() {
	apt-get -s -V -o Debug::NoLocking=true "$@" dist-upgrade
}

# The same conditions as for the step `reboot: if-needed`.
needs_reboot() {
	[ -e /run/reboot-required ] || { [ ! -e /run/systemd/container ] &&
		[ -n "$(find /boot -maxdepth 1 -type f -name 'vmlinuz-*' -newerct "@$booted" 2>/dev/null)" ]; }
}

# security_fixes NAME...: a point release can overtake a security update, so look at each version after the installed one,
# up to the new one. The step package has the same rule.
security_fixes() {
	local name version from to
	{
		printf '%s\n' "$simulation"
		apt-cache madison "$@"
	} | awk '$3 == "=>" { gsub(/[()]/, ""); range[$1] = $2 " " $4 }
		$5 $6 ~ /ecurity/ && /Packages$/ && $1 in range { print $1, $3, range[$1] }' |
		while read -r name version from to; do
			if dpkg --compare-versions "$version" gt "$from" && dpkg --compare-versions "$version" le "$to"; then
				echo "Security $name"
			fi
		done
}

is_refreshing() {
	apt-config dump APT::Periodic::Update-Package-Lists | grep -qv '"0"' &&
		[ -z "$(find /etc/apt -path '/etc/apt/sources.list*' -newer /var/lib/apt/lists/partial 2>/dev/null)" ]
}

simulation=$(simulate)
status=$?
printf '%s\n' "$simulation"
case $simulation in
*'kept back'*) simulate --ignore-hold | sed -n 's/^Inst /Held &/p' ;;
esac
names=$(printf '%s\n' "$simulation" | sed -n 's/^  *\([^ ]*\) (.* => .*/\1/p')
if [ -n "$names" ]; then
	# shellcheck disable=SC2086 # a list of words
	dpkg-query -W -f 'Package ${Package} ${db:Status-Want} ${source:Package} ${Homepage}\n' -- $names
	# shellcheck disable=SC2086 # a list of words
	security_fixes $names
	(set +f && grep -ls reboot-required /var/lib/dpkg/info/*.postinst) | sed 's|.*/|Reboots |; s/:.*//; s/[.]postinst$//'
fi
booted=$(sed -n 's/^btime //p' /proc/stat)
if [ -d /run/systemd/system ]; then
	if needs_reboot; then
		echo "Reboot $booted"
	fi
	boot_passphrase | sed 's/^/Attended /'
else
	echo "Attended this host does not run systemd"
fi
if [ ! -e /usr/local/lib/opsdeck/opsdeck-host ]; then
	echo Unenrolled
fi
if [ -n "$(find /run/opsdeck-stale-lists -newer /var/lib/apt/lists 2>/dev/null)" ]; then
	echo Stale
fi
if is_refreshing; then
	echo Refreshing
fi
if [ -x /usr/bin/pveversion ]; then
	echo Proxmox
fi
if [ -x /usr/sbin/proxmox-backup-manager ]; then
	echo PBS
fi
exit $status
