#!/bin/sh
# The phases of package.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l APT_LISTCHANGES_FRONTEND=none
export DEBIAN_FRONTEND NEEDRESTART_MODE APT_LISTCHANGES_FRONTEND
names=$(echo "$object" | tr , ' ')

# Pattern-Only keeps apt from reading a name as a regular expression.
apt() {
	apt-get -qy -o DPkg::Lock::Timeout=60 -o APT::Cmd::Pattern-Only=true \
		-o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

# dpkg does not bring back a configuration file that a file step has removed, and the package may fail without it.
with_missing='-o Dpkg::Options::=--force-confmiss'

daily_file=/etc/apt/apt.conf.d/21opsdeck-refresh
stale_mark=/run/opsdeck-stale-lists # makes the check updates offer a refresh
archives=/var/cache/apt/archives

# Run apt, and print the end of its output only if it fails. After a success, apt removes the files that
# it has downloaded, but not those that need_files has.
run_apt() {
	if apt -o APT::Keep-Downloaded-Packages=false "$@" >"$dir/apt" 2>&1; then
		if [ -s "$dir/downloaded" ]; then
			xargs -d '\n' rm -f -- <"$dir/downloaded" || true
		fi
		return 0
	fi
	echo "apt failed: $(grep -m 1 '^E: ' "$dir/apt")"
	tail -n 15 "$dir/apt" | sed 's/.*\r\(.\)/\1/'
	return 1
}

# Print "NAME OLD NEW" for each package that apt would change, with - for none.
simulate() {
	local said
	if ! said=$(apt --simulate "$@" 2>&1); then
		refuse "apt: $(printf '%s\n' "$said" | grep -m 1 '^E: ' |
			sed -e "/remove is disabled/s/[.]*\$/; to allow that, use do: full-upgrade for all, or do: install/" \
				-e '/Unable to locate/s/$/; if the package lists are old, refresh them first, in a proposal of its own/')"
	fi
	printf '%s\n' "$said" | sed -nE -e 's/^Inst (\S+) \[(\S+)\] \((\S+).*/\1 \2 \3/p' \
		-e 's/^Inst (\S+) \((\S+).*/\1 - \2/p' -e 's/^(Remv|Purg) (\S+) \[(\S+)\].*/\2 \3 -/p' | sort
}

# Print the packages that an upgrade of all leaves at an old version.
kept_back() {
	if [ "$object" = all ]; then
		apt --simulate dist-upgrade 2>/dev/null | moved=$(present) awk '
			BEGIN { split(ENVIRON["moved"], names); for (i in names) moved[names[i]] }
			/^[^ ]/ { listed = /kept back|deferred|be upgraded/; next }
			listed { for (i = 1; i <= NF; i++) if (!($i in moved)) print $i }'
	fi
}

# Print the packages that the simulation on standard input removes.
removals() {
	awk '$3 == "-" { print $1 }'
}

# Print the database servers that the simulation on standard input takes to another major version.
# The check updates has the same rule.
database_majors() {
	awk 'function series(version, numbers) {
			sub(/^[0-9]+:/, "", version)
			split(version, numbers, /[^0-9]+/)
			return numbers[1] ($1 ~ /^(mariadb|mysql|mongodb)/ ? "." numbers[2] : "")
		}
		$1 ~ /^(postgresql|(mariadb|mysql|mysql-community|mongodb-org|redis)-server|influxdb|elasticsearch)$/ &&
			$2 != "-" && $3 != "-" && series($2) != series($3) { print $1 }'
}

# Print the packages with a service that the simulation on standard input removes, or takes to other first two
# numbers of the upstream version. They may convert their data, which the old version could then damage.
# In a version like 5.6+really5.4, the second part is the upstream version.
migrating() {
	local name
	awk 'function series(version, numbers) {
			sub(/^[0-9]+:/, "", version)
			sub(/.*really[-.]?/, "", version)
			sub(/[-+~].*/, "", version)
			split(version, numbers, /[^0-9]+/)
			return numbers[1] "." numbers[2]
		}
		$2 != "-" && series($2) != series($3) { print $1 }' | while read -r name; do
		if dpkg-query -L "$name" | grep -E '[.]service$|/init[.]d/' >/dev/null; then
			echo "$name"
		fi
	done
}

# Print "PACKAGE,... UNIT,..." for each source that has services: its packages in the simulation on standard input, and
# the services of all its installed packages. If only such services fail, the server suspects only these packages.
service_sources() {
	{
		sed 's/[: ].*//; s/^/moved /'
		dpkg-query -W -f 'source ${Package} ${source:Package}\n'
		dpkg-query -S '*/systemd/system/*.service' 2>/dev/null |
			sed -nE 's|^([^ :,]+)(:\S+)?: .*/systemd/system/([A-Za-z0-9_.-]+[.]service)$|unit \1 \3|p' | sort -u
	} | awk '$1 == "moved" { moved[$2] }
		$1 == "source" && !($2 in source) { source[$2] = $3; if ($2 in moved) packages[$3] = packages[$3] "," $2 }
		$1 == "unit" { units[source[$2]] = units[source[$2]] "," $3 }
		END { for (name in packages) if (name in units) print substr(packages[name], 2), substr(units[name], 2) }' | sort
}

# simulate_security OPTION...: simulate the security updates that remove nothing, with what they need.
# The check updates knows them by the same word in their origin.
simulate_security() {
	local wanted
	wanted=$(apt --simulate "$@" --with-new-pkgs upgrade | sed -nE 's/^Inst (\S+) \[\S+\] \(\S+ [^)]*ecurity.*/\1/p')
	# shellcheck disable=SC2086 # a list of words
	simulate "$@" --no-remove --only-upgrade install $wanted
}

# simulate_all NAME...: simulate all upgrades, or those for security, except for these packages.
simulate_all() {
	local moves name
	# Not local: the trap runs after this function has returned.
	pins=$(mktemp)
	trap 'rm -f "$pins"' EXIT
	for name; do
		if [ "$(installed "$name")" != - ]; then
			dpkg-query -W -f 'Package: src:${source:Package}:any\nPin: version ${Version}\nPin-Priority: 1001\n\n' "$name"
		fi
	done >"$pins"
	cat /etc/apt/preferences >>"$pins" 2>/dev/null || true
	if [ "$object" = security ]; then
		moves=$(simulate_security -o "Dir::Etc::Preferences=$pins") || exit
	else
		moves=$(simulate -o "Dir::Etc::Preferences=$pins" dist-upgrade) || exit
	fi
	# Proxmox supports only full upgrades, because its new packages often replace old ones.
	if [ "$verb" = upgrade ] && [ -n "$(echo "$moves" | removals)" ] && ! is_node; then
		moves=$(simulate -o "Dir::Etc::Preferences=$pins" --with-new-pkgs upgrade) || exit
	fi
	for name; do
		if echo "$moves" | cut -d ' ' -f 1 | grep -qxF "$name"; then
			refuse "apt cannot upgrade the other packages without changing $name: name them instead of all"
		fi
	done
	echo "$moves"
}

# is_possible SIMULATION: true if apt can still make exactly these changes.
is_possible() {
	local state
	state=$(echo "$1" | sed 's/^/simulation /')
	# shellcheck disable=SC2046 # a list of words
	[ -n "$1" ] && [ "$(simulate install $(exact 3) 2>/dev/null)" = "$1" ]
}

# apt ignores pins if it is asked for exact versions.
all_pins() (
	set +f
	grep -shiE '^(Package|Pin)' /etc/apt/preferences /etc/apt/preferences.d/* || true
)

# simulate_routine NAME...: like simulate_all, but without the major versions of databases.
simulate_routine() {
	local moves majors
	moves=$(simulate_all "$@") || exit
	majors=$(echo "$moves" | database_majors)
	if [ -n "$majors" ]; then
		# shellcheck disable=SC2086 # a list of words
		moves=$(simulate_all "$@" $majors) || exit
	fi
	echo "$moves"
}

# An offer may run days after its review, when apt would choose more. So its first simulation is saved,
# and used for as long as it is possible. Any other result makes an approval outdated.
simulate_offer() {
	local saved moves
	saved=$var/upgrades/$({ echo "$verb $object $p_offer $p_except" && all_pins; } | sum)
	if moves=$(cat "$saved" 2>/dev/null) && is_possible "$moves"; then
		touch "$saved"
		echo "$moves"
		return
	fi
	moves=$(simulate_routine "$@") || exit
	mkdir -p "${saved%/*}"
	echo "$moves" >"$saved"
	# The read key gets here too, and must not be able to fill the disk.
	# shellcheck disable=SC2012 # the names are hashes
	(cd "${saved%/*}" && ls -t | tail -n +101 | xargs -r rm -f)
	echo "$moves"
}

# Print the files in apt's cache that have the new versions of the simulation.
cached_files() {
	find $archives/ -maxdepth 1 -type f -name '*.deb' ! -name '*[[:cntrl:]]*' 2>/dev/null |
		grep -F "$(old simulation | awk '{ sub(/:.*/, "", $1); gsub(/:/, "%3a", $3); print "/" $1 "_" $3 "_" }')" || true
}

# need_files SIMULATION: refuse if the lists name a file that the archive no longer has. What has not
# arrived within the time of this phase is left to `apply`.
need_files() {
	local state
	state=$(echo "$1" | sed 's/^/simulation /')
	cached_files >"$dir/cached"
	# shellcheck disable=SC2046 # a list of words
	timeout 60 apt-get -qy --download-only install $(exact 3) >"$dir/apt" 2>&1 || true
	cached_files | grep -vxFf "$dir/cached" >"$dir/downloaded" || true
	if grep -q '^E: Failed to fetch' "$dir/apt"; then
		refuse "the reviewed versions cannot be downloaded: refresh the package lists"
	fi
}

# Refuse a review if the archive answers that it lacks one of the files. The wrong size ends each download at its
# start. An address with a password is left out, since it would show in the list of processes.
need_current_lists() {
	local scratch answers
	scratch=$(mktemp -d)
	# apt needs root for the archive's credentials, and gives it up only if its own account can write the files.
	# As in apt's cache, that account gets a directory inside one of root's, so that it cannot replace it.
	chmod 711 "$scratch"
	mkdir -m 700 "$scratch/partial"
	chown _apt "$scratch/partial" 2>/dev/null || true
	# shellcheck disable=SC2046 # a list of words
	answers=$(apt --print-uris install $(exact 3) 2>/dev/null |
		awk -F "'" -v dir="$scratch/partial" '$1 == "" && $2 ~ /^(http|mirror|copy)[^@]*$/ { print $2 "\n" dir "/" NR "\nChecksum-FileSize:1" }' |
		xargs -r -d '\n' timeout 15 /usr/lib/apt/apt-helper -o Acquire::Retries=0 download-file 2>&1) || true
	rm -rf "$scratch"
	if printf '%s\n' "$answers" | grep -Eq '^ +(404 |Failed to stat)'; then
		touch $stale_mark
		refuse "the package lists name files that the archive no longer has: run \`opsdeck sweep\`, and review the updates again"
	fi
}

# Packages from one source must often have the same version, so pin them all.
simulate_version() {
	local source
	[ "$names" = "$object" ] || refuse "a version needs a single package"
	# Not local: the trap runs after this function has returned.
	pins=$(mktemp)
	trap 'rm -f "$pins"' EXIT
	if ! source=$(dpkg-query -W -f '${source:Package}' "$object" 2>/dev/null); then
		source=$object
	fi
	printf 'Package: src:%s\nPin: version %s\nPin-Priority: 999\n\n' "$source" "$p_version" >"$pins"
	cat /etc/apt/preferences >>"$pins" 2>/dev/null || true
	simulate -o "Dir::Etc::Preferences=$pins" "$@" install "$object=$p_version"
}

# exact 2|3: print the arguments that make apt install the old (2) or the new (3) versions.
exact() {
	# Otherwise apt would add the packages of the same source that it has kept back, or recommended ones.
	echo '-o APT::Get::Upgrade-By-Source-Package=false --no-install-recommends'
	old simulation | awk -v c="$1" '{ print $1 ($c == "-" ? "-" : "=" $c) }'
}

# Print the packages of the simulation that were installed before.
present() {
	old simulation | awk '$2 != "-" { print $1 }'
}

# installed NAME: print the package's version, - if it is absent, or its dpkg status if it is
# unfinished.
installed() {
	# shellcheck disable=SC2046 # a list of words
	set -- $(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | head -n 1)
	case ${1-} in
	installed) echo "$2" ;;
	'' | not-installed | config-files) echo - ;;
	*) echo "$*" ;;
	esac
}

# differences 2|3: say which packages do not have the old or the new version.
differences() {
	local name from to
	old simulation | while read -r name from to; do
		if [ "$1" != 2 ]; then
			from=$to
		fi
		if [ "$(installed "$name")" != "$from" ]; then
			echo "$name is $(installed "$name"), not $from"
		fi
	done
}

# is_offered NAME VERSION: true if the archive has it.
is_offered() {
	apt-cache madison "$1" | grep -F " $2 |" | grep -q 'Packages$'
}

# Print NAME=VERSION for each old version that the archive no longer has. One call of apt can take a second.
lost_versions() {
	{
		present | xargs -r apt-cache madison | grep 'Packages$' || true
		old simulation
	} | awk '$2 == "|" { offered[$1, $3]; next } $2 != "-" && !(($1, $2) in offered) { print $1 "=" $2 }'
}

# Print "PATH MD5" for the configuration files of these packages.
conffiles() {
	if [ $# != 0 ]; then
		dpkg-query -W -f '${Conffiles}\n' -- "$@" 2>/dev/null | sed -n 's/^ \(.* [0-9a-f]\{32\}\)$/\1/p'
	fi
}

# The services that have loaded a file of these packages. An account can name the cgroups below that of
# its service, so only the first service in a path counts.
loading_services() {
	[ $# != 0 ] || return 0
	# shellcheck disable=SC2062 # the argument is a path
	dpkg-query -L "$@" 2>/dev/null | grep -E '[.]so\b|bin/|libexec/' | (set +f && grep -lsFf - /proc/[0-9]*/maps) |
		sed 's/maps$/cgroup/' | xargs -r cat 2>/dev/null |
		sed -nE 's,^[^:]*:[^:]*:/system[.]slice(/[^/]*[.]slice)*/([A-Za-z0-9_.@:\\-]*[.]service)(/.*)?$,\2,p' | sort -u
}

# The services that these packages contain.
own_services() {
	[ $# != 0 ] || return 0
	dpkg-query -L "$@" 2>/dev/null | sed -n 's|.*/systemd/system/\([^/]*[.]service\)$|\1|p'
}

# Copy the names of the active units from standard input.
only_active() {
	local unit
	while read -r unit; do
		if systemctl -q is-active -- "$unit" 2>/dev/null; then
			echo "$unit"
		fi
	done
}

# The running services that these packages contain, or that have loaded one of their files.
services() {
	if [ $# = 0 ] || [ ! -d /run/systemd/system ]; then
		return 0
	fi
	{
		own_services "$@"
		loading_services "$@"
	} | grep -v -e '^run-' -e '@[.]service$' | sort -u | only_active
}

# For refuse_barred_unit.
refuse_barred() {
	local name
	for name; do
		! is_barred "$name" || refuse "the boundary bars $name"
	done
}

# has_property UNIT PATTERN
has_property() {
	systemctl show -- "$1" | grep -Eq "^($2)"
}

# is_job UNIT: true if starting it again would repeat a task, such as a backup, or is not allowed.
# A oneshot unit that remains active sets something up instead, as lxc-net does.
is_job() {
	if has_property "$1" Type=oneshot && has_property "$1" RemainAfterExit=no; then
		return 0
	fi
	has_property "$1" 'Transient=yes|RefuseManual.*=yes|TriggeredBy=.*[.]timer'
}

# remedy UNIT: print how an offer gets a service off its old files: by a restart, by a reboot if a restart
# would end sessions, guests, the network or a vote, or not at all.
remedy() {
	local how=restart
	case $1 in
	*getty* | ssh*@* | *@*:* | *@[0-9]*-[0-9]* | unattended-upgrades.* | rc-local.*) how=none ;;
	# With a broken configuration, sshd would not come back.
	ssh.service) sshd -t >/dev/null 2>&1 || how=none ;;
	fail2ban.* | crowdsec.*) ;;
	dbus* | [gx]dm* | sddm.* | lightdm.* | wpa_supplicant* | frr.* | bird* | ovs* | opsdeck* | vault.* | openbao.*) how=reboot ;;
	docker.* | containerd.* | k3s* | kubelet.* | lx[cd]* | incus* | libvirt* | virtlo* | qemu* | qmeventd.*) how=reboot ;;
	corosync.* | pacemaker.* | pve-* | *watchdog* | ceph* | gluster* | *iscsi* | nfs-* | multipathd.*) how=reboot ;;
	*)
		if names_access "$1"; then
			how=reboot
		# A job must not run twice, and a container has files of its own under the same names.
		elif is_job "$1" || has_property "$1" 'Type=oneshot|Exec.*(docker|podman|containerd|nerdctl|crio|nspawn)'; then
			how=none
		fi
		;;
	esac
	(refuse_barred_unit "$1") 2>/dev/null || how=none
	echo $how
}

# Print "REMEDY UNIT" for each service that an offer leaves with old files.
remedies() {
	local unit
	[ -n "$p_offer" ] || return 0
	# shellcheck disable=SC2046 # a list of words
	for unit in $(loading_services $(present)); do
		echo "$(remedy "$unit") $unit"
	done
}

# restart_service UNIT VERB: run systemctl with this verb, and record the unit for a rollback.
restart_service() {
	echo "$1" >>"$dir/restarted"
	if ! timeout 600 systemctl "$2" -- "$1"; then
		echo "result broken $1"
		refuse "$1 does not start with the new packages"
	fi
}

# Deal with the services that the packages have not restarted themselves.
restart_services() {
	local how unit
	while read -r how unit; do
		if ! grep -qxF "$unit $(invocation "$unit")" "$dir/units"; then
			continue
		elif [ "$how" = restart ]; then
			restart_service "$unit" try-restart
			echo "$unit was restarted"
		elif [ "$how" = reboot ]; then
			touch /run/reboot-required
		fi
	done <"$dir/remedies"
}

# was_stopped UNIT: true if systemd was last told to stop it, so that it has neither finished nor crashed.
was_stopped() {
	[ "$(journalctl -qb -n 1 -o cat --output-fields=JOB_TYPE _PID=1 "UNIT=$1" JOB_TYPE=start JOB_TYPE=stop 2>/dev/null)" = stop ]
}

# is_replaced UNIT: true if starting it would stop another unit.
is_replaced() {
	[ -n "$(systemctl show -p Conflicts -p ConflictedBy --value -- "$1" | tr ' ' '\n' | only_active)" ]
}

# stopped_services PACKAGE...: print the services of these packages that were stopped during an offer. Some packages,
# such as radicale, stop their service for any new version, and never start it. One that retires a service disables it.
# Other proposals have steps of their own to start services.
stopped_services() {
	local own unit
	if [ -z "$p_offer" ] || [ ! -s "$dir/units" ]; then
		return 0
	fi
	own=$(own_services "$@" | tr '\n' ' ')
	while read -r unit _; do
		if among "$own" "$unit" && ! systemctl -q is-active -- "$unit" && was_stopped "$unit" &&
			systemctl -q is-enabled -- "$unit" 2>/dev/null && ! is_replaced "$unit" && ! is_job "$unit" &&
			(refuse_barred_unit "$unit") 2>/dev/null; then
			echo "$unit"
		fi
	done <"$dir/units"
}

start_stopped_services() {
	local unit
	# shellcheck disable=SC2046 # a list of words
	for unit in $(stopped_services $(old simulation | awk '$2 != "-" && $3 != "-" { print $1 }')); do
		restart_service "$unit" start
		echo "$unit was stopped by its package, and was started again"
	done
}

# list TEXT WORD...: print one line, unless there are no words.
list() {
	local text="$1"
	shift
	if [ $# != 0 ]; then
		echo "$text $*"
	fi
}

# Print the packages in the simulation on standard input that belong to a kernel or a boot loader.
# Once a host has booted with them, they are not downgraded without an operator.
kernel_parts() {
	cut -d ' ' -f 1 | grep -v '^linux-libc-dev' |
		grep -E -e '^(linux-|grub|shim|u-boot|systemd-boot|syslinux|extlinux|refind|rpi-eeprom)' \
			-e 'kernel|microcode|firmware|dkms|-modules-[0-9]+[.][0-9]+[.]|bootloader|initramfs|dracut' || true
}

needs_boot() {
	old simulation | grep -Eo '^((linux-image|proxmox-kernel|pve-kernel)-|\S*-microcode)\S*' || true
}

# For a revert, print the files of steps that have now become the configuration of a package: those
# that were written before, and those in /etc that are still to be written.
brought() {
	local each
	all_conffiles | grep -vxFf "$dir/conffiles" | grep -xFf "$var/written" 2>/dev/null || true
	for each in $(set +f && echo "$dir"/../*/words); do
		# shellcheck disable=SC2046 # a list of words
		set -- $(cat "$each")
		case $1:$3 in
		file:/etc/*)
			if [ ! -e "${each%/*}/begun" ] && [ -e "$3" ]; then
				echo "$3"
			fi
			;;
		esac
	done
}

invocation() {
	systemctl show --value -p InvocationID -- "$1"
}

check_words() {
	case $verb:$object:$p_version in
	upgrade:all: | upgrade:security: | full-upgrade:all: | refresh:all:) ;;
	full-upgrade:* | refresh:*) refuse "$verb takes only the name all" ;;
	*) [ -z "$p_offer$p_except" ] || refuse "offer and except are only for an upgrade of all" ;;
	esac
	if [ "$verb:$object" = upgrade:security ] && is_node; then
		refuse "a Proxmox node needs full upgrades: upgrade all instead"
	fi
}

# check_moves SIMULATION: refuse what the step's words, or the boundary, do not allow.
check_moves() {
	local moves="$1" name
	name=$(printf '%s\n' "$moves" | awk '$1 ~ /^(proxmox-ve|pve-manager)$/ && $3 == "-" { print $1; exit }')
	if [ -n "$name" ]; then
		refuse "apt would remove $name, and so Proxmox itself: check that the package sources of Debian and Proxmox are complete and for the same release"
	fi
	name=$(echo "$moves" | removals | head -n 1)
	if [ "$verb" = upgrade ] && [ -n "$name" ]; then
		refuse "apt would remove $name: to allow that, use do: full-upgrade"
	fi
	# The runner has checked only the named packages against the boundary. Check their
	# dependencies too.
	for name in $(echo "$moves" | cut -d ' ' -f 1); do
		if is_barred "${name%:*}" && ! among "$names" "${name%:*}"; then
			refuse "apt would change $name, which a never line of the boundary bars: name it in the step, or hold it"
		fi
		if [ "$verb" = remove ] && ! among "$names" "${name%:*}" &&
			! has_line package remove "${name%:*}" '' && is_inside package remove "$object"; then
			refuse "apt would remove $name too: name it in the step"
		fi
	done
}

# ---- phases

do_state() {
	local unfinished moves
	need_root
	command -v apt-get >/dev/null || refuse "this host has no apt"
	check_words
	case $verb in
	refresh) return ;;
	*upgrade) need_idle_node ;;
	esac
	# apt misses a change by dpkg that leaves the size of the status file, and its time in seconds, the same.
	find /var/cache/apt/pkgcache.bin ! -newermc /var/lib/dpkg/status -delete 2>/dev/null || true
	unfinished=$(dpkg-query -W -f '${Package} ${db:Status-Status}\n' | grep -Ev ' (installed|not-installed|config-files)$') ||
		true
	if [ -n "$unfinished" ]; then
		refuse "dpkg has not finished ${unfinished%% *}: run \`dpkg --configure -a\` there"
	fi
	# shellcheck disable=SC2046,SC2086 # a list of words
	case $verb:$object:$p_version$p_offer in
	upgrade:security:) moves=$(simulate_routine $(echo "$p_except" | tr , ' ')) ;;
	upgrade:all: | full-upgrade:all:) moves=$(simulate_all $(echo "$p_except" | tr , ' ')) ;;
	upgrade:all:"$p_offer" | upgrade:security:"$p_offer" | full-upgrade:all:"$p_offer") moves=$(simulate_offer $(echo "$p_except" | tr , ' ')) ;;
	upgrade:*:) moves=$(simulate --no-remove --only-upgrade install $names) ;;
	upgrade:*) moves=$(simulate_version --no-remove --only-upgrade) ;;
	install:*:) moves=$(simulate install $names) ;;
	install:*) moves=$(simulate_version) ;;
	remove:*)
		# shellcheck disable=SC2086 # a list of words
		moves=$(simulate remove $names)
		if echo "$moves" | grep -q ' [^-]\S*$'; then
			refuse "apt would install other packages instead: install those first"
		fi
		;;
	esac
	check_moves "$moves"
	# Only a job has a directory. A review downloads nothing.
	if [ -n "$p_offer" ] && [ -n "$moves" ] && [ "$dir" != /nonexistent ]; then
		need_files "$moves"
	fi
	if [ -n "$moves" ]; then
		echo "$moves" | sed 's/^/simulation /'
	fi
	if [ -n "$p_offer" ]; then
		echo "$moves" | migrating | sed 's/^/migrates /'
		if [ -n "$moves" ] && ! is_node && [ -z "$(echo "$moves" | kernel_parts)" ]; then
			echo "kernel unchanged"
			echo "$moves" | service_sources | sed 's/^/source /'
		fi
	fi
}

# show_revert LOST: the argument lists the old versions that the archive no longer has.
show_revert() {
	local all
	# A step's object has at most 1024 bytes.
	all=$(old simulation | cut -d ' ' -f 1 | paste -sd ,)
	case $verb in
	install)
		if [ -z "$(present)" ] && [ ${#all} -gt 1024 ]; then
			all=$object
			echo "note a revert removes only $object"
		fi
		if [ -z "$(present)" ]; then
			echo "revert remove $all"
		fi
		echo "note a revert leaves the new configuration files that the packages bring, with any text that this change gives them"
		;;
	remove)
		if [ -z "$1" ] && [ ${#all} -le 1024 ]; then
			echo "revert install $all"
		fi
		;;
	esac
}

# Print the running services that the scripts of these packages stop or restart. Only the scripts of the
# installed versions can be read, so this is a forecast.
scripted_services() {
	local name running arch
	arch=$(dpkg --print-architecture)
	running=$(systemctl list-units --plain --no-legend --type=service --state=active 2>/dev/null | cut -d ' ' -f 1)
	for name; do
		printf '/var/lib/dpkg/info/%s\n' "$name.preinst" "$name.postinst" "$name:$arch.postinst"
	done | xargs -r grep -shE '^[^#]*(systemctl|deb-systemd-invoke|invoke-rc[.]d|service) .*(restart|stop|_dh_action)' |
		tr -cs 'A-Za-z0-9_.@-' '\n' | sed 's/[.]service$//; s/$/.service/' | grep -xF "$running" | sort -u
}

# Print the running services from the same sources as the changed packages. They may load a module or run a program of
# these packages only while a client is connected, as Samba does.
related_services() {
	old simulation | service_sources | cut -d ' ' -f 2 | tr , '\n' | only_active
}

# shellcheck disable=SC2046 # lists of words
show_services() {
	local all scripted
	if [ -z "$p_offer" ]; then
		list 'warn services that use it, and may need a restart:' $(services $(present))
		return
	fi
	echo "note the number after offer= only identifies this set of versions"
	all=$(remedies) scripted=$(scripted_services $(present))
	list 'note the services that use it are restarted, at present:' \
		$(printf '%s\n' "$scripted" "$(echo "$all" | sed -n 's/^restart //p')" | sort -u)
	echo "note the scripts of the new packages may restart other services"
	list 'note these services keep the old files until a reboot:' $(echo "$all" | sed -n 's/^reboot //p' | grep -vxF "$scripted")
	list 'note services from the same source, which may use it too:' \
		$(related_services | grep -vxF -e "$scripted" -e "$(echo "$all" | sed -nE 's/^(restart|reboot) //p')")
}

show_side_effects() {
	local lock=/var/lib/dpkg/lock-frontend inode pid line name
	if ! inode=$(stat -c %i $lock 2>/dev/null); then
		inode=none
	fi
	# shellcheck disable=SC2013 # process ids
	for pid in $(sed -n "s/^[0-9]*: POSIX .* WRITE \([0-9]*\) [0-9a-f:]*:$inode .*/\1/p" /proc/locks); do
		# Any account can lock a file that has the same inode number on another device.
		if [ -n "$(find "/proc/$pid/fd" -lname $lock 2>/dev/null)" ]; then
			echo "warn apt waits up to 60 s for the dpkg lock, held by process $pid $(cat "/proc/$pid/comm" 2>/dev/null)"
		fi
	done
	# shellcheck disable=SC2046 # a list of words
	list 'note held packages, not touched:' $(apt-mark showhold)
	# shellcheck disable=SC2046 # a list of words
	list 'warn edited configuration, which is kept:' $(conffiles $(present) | while read -r line; do
		if [ -f "${line% *}" ] && [ "$(md5sum <"${line% *}")" != "${line##* }  -" ]; then
			echo "${line% *}"
		fi
	done)
	show_services
	if [ -e /run/reboot-required ]; then
		echo "warn the host already needs a reboot"
	fi
	# shellcheck disable=SC2046 # a list of words
	list 'warn a reboot will be needed for' $(needs_boot)
	# shellcheck disable=SC2046 # a list of words
	list 'warn a reboot may be needed for' $(for name in $(present); do
		if grep -qs reboot-required "/var/lib/dpkg/info/$name.postinst"; then
			echo "$name"
		fi
	done)
}

# Say where the step does more or less than its words suggest.
show_extent() {
	if [ "$verb" != remove ]; then
		# shellcheck disable=SC2046 # a list of words
		list 'warn apt REMOVES' $(old simulation | removals)
	fi
	# shellcheck disable=SC2046 # a list of words
	list 'warn KEPT BACK by a hold, by dependencies or by this step (name them in a step to learn why):' $(kept_back)
	if is_node && [ "$verb" = upgrade ] && [ "$object" != all ]; then
		echo "warn Proxmox expects all packages of a node to be upgraded together"
	fi
}

do_show() {
	local name from to lost
	if [ "$verb" = refresh ]; then
		echo "rollback the lists stay refreshed"
		if [ -n "$p_daily" ]; then
			echo "note apt will refresh the lists every day, until you remove $daily_file"
		else
			echo "revert"
		fi
		return
	fi
	old simulation | while read -r name from to; do
		if [ "$from" != - ]; then
			echo "remove $name $from"
		fi
		if [ "$to" != - ]; then
			echo "add $name $to"
		fi
	done
	show_extent
	if [ -z "$state" ]; then
		echo "warn apt has nothing to do"
		echo "revert"
		return
	fi
	if [ -n "${p_offer-}" ]; then
		need_current_lists
	fi
	lost=$(lost_versions)
	# shellcheck disable=SC2086 # a list of words
	list 'warn NO ROLLBACK: the package lists do not have' $lost
	if [ -n "$lost" ]; then
		echo lost
		# shellcheck disable=SC2046 # a list of words
		list 'warn data may be converted by' $(old migrates)
	elif [ -n "$(old migrates)" ]; then
		echo "rollback only by your decision, since data may be converted by: $(old migrates | xargs)"
	else
		echo "rollback the old versions are installed, and new packages removed"
		echo undoable
	fi
	for name in $(old simulation | awk -v verb="$verb" 'verb !~ /upgrade/ || $3 == "-" { print $1 }'); do
		if names_access "$name"; then
			show_access
			break
		fi
	done
	show_revert "$lost"
	show_side_effects
}

do_save() {
	local unit
	cat /var/lib/apt/extended_states >"$dir/marks" 2>/dev/null || true
	all_conffiles >"$dir/conffiles"
	cat /proc/sys/kernel/random/boot_id >"$dir/boot_id"
	if [ ! -e /run/reboot-required ]; then
		touch "$dir/clean_boot"
	fi
	# shellcheck disable=SC2046 # a list of words
	for unit in $(services $(present)); do
		echo "$unit $(invocation "$unit")"
	done >"$dir/units"
	if [ -s "$dir/units" ]; then
		remedies
	fi >"$dir/remedies"
}

# Simulate the very command that will run, since apt may now choose otherwise than for the review.
refuse_other_moves() {
	local moves name
	# shellcheck disable=SC2046 # a list of words
	moves=$(simulate install $(exact 3))
	for name in $(echo "$moves" | cut -d ' ' -f 1); do
		if ! was "simulation $(echo "$moves" | awk -v name="$name" '$1 == name')"; then
			refuse "apt would now change $name in a way that was not reviewed"
		fi
	done
}

protect_migrated_data() {
	if [ -n "$(old migrates)" ] && [ -n "$(differences 2)" ]; then
		hold_on_failure
	fi
}

# What needs attention is printed first, because long output is cut.
do_apply() {
	local unit run line no_remove=''
	if [ "$verb" = refresh ]; then
		rm -f $stale_mark
		run_apt --error-on=any update
		if [ -n "$p_daily" ]; then
			echo 'APT::Periodic::Update-Package-Lists "1";' >$daily_file
			systemctl -q is-active apt-daily.timer || echo "NO DAILY REFRESH until apt-daily.timer is started"
		fi
		return
	fi
	[ -n "$state" ] || return 0
	refuse_other_moves
	if [ -n "$(present)" ]; then
		with_missing=
	fi
	# Packages can still change while apt waits for its lock.
	if [ -z "$(old simulation | removals)" ]; then
		no_remove=--no-remove
	fi
	# shellcheck disable=SC2046,SC2086 # a list of words
	if ! run_apt $with_missing $no_remove --mark-auto install $(exact 3); then
		# shellcheck disable=SC2046 # a list of words
		list 'result broken' $(dpkg-query -W -f '${Package} ${db:Status-Status}\n' | sed -n 's/ half-[a-z]*$//p')
		differences 3
		protect_migrated_data
		return 1
	fi
	protect_migrated_data
	if [ "$verb" = install ]; then
		# shellcheck disable=SC2086 # a list of words
		apt-mark manual $names >/dev/null
	fi
	start_stopped_services
	restart_services
	if [ -e /run/reboot-required ] || [ -n "$(needs_boot)" ]; then
		echo "A REBOOT IS NEEDED"
	fi
	while read -r unit run; do
		if ! systemctl -q is-active -- "$unit"; then
			echo "$unit IS NO LONGER RUNNING"
		elif [ "$(invocation "$unit")" = "$run" ]; then
			echo "$unit was not restarted by the package"
		fi
	done <"$dir/units"
	# shellcheck disable=SC2046 # a list of words
	conffiles $(present) | while read -r line; do
		if [ -e "${line% *}.dpkg-dist" ]; then
			echo "${line% *} was kept: compare it with its .dpkg-dist"
		fi
	done
	old simulation | sed -e 's/ \(.*\) -$/ is removed (was \1)/;t' -e 's/ - \(.*\)/ is \1 (new)/;t' -e 's/ \(.*\) \(.*\)/ is \2 (was \1)/'
	if [ "$verb" = install ]; then
		# shellcheck disable=SC2046 # a list of words
		echo "result conffiles" $(brought)
	fi
}

do_healthy() {
	local wrong
	wrong=$(differences 3)
	if [ -n "$wrong" ]; then
		refuse "$wrong"
	fi
}

booted_since_save() {
	[ "$(cat "$dir/boot_id" 2>/dev/null)" != "$(cat /proc/sys/kernel/random/boot_id)" ]
}

# After a rollback, the versions that are running are installed again. So take back the request for a
# reboot, unless it is older than this step, the host has booted since, or another package has joined it.
withdraw_reboot() {
	if [ -e "$dir/clean_boot" ] && ! booted_since_save &&
		! grep -qsvxF "$(old simulation | sed 's/[: ].*//')" /run/reboot-required.pkgs; then
		rm -f /run/reboot-required /run/reboot-required.pkgs
	fi
}

do_undo() {
	local name from moves wrong
	[ -n "$(differences 2)" ] || return 0
	if [ -n "$(ls /var/lib/dpkg/updates)" ]; then
		dpkg --force-confold --configure -a >/dev/null 2>&1 || true
	fi
	old simulation | while read -r name from _; do
		if [ "$from" != - ] && [ "$(installed "$name")" != "$from" ] && ! is_offered "$name" "$from"; then
			refuse "the archive no longer has $name $from, so apt needs another source for it"
		fi
	done
	# A rollback may touch only the packages that were reviewed.
	# shellcheck disable=SC2046 # a list of words
	moves=$(simulate --allow-downgrades install $(exact 2))
	for name in $(echo "$moves" | cut -d ' ' -f 1); do
		if ! old simulation | cut -d ' ' -f 1 | grep -qxF "$name"; then
			refuse "the rollback would change $name too"
		fi
	done
	if [ "$verb" != remove ] || ! among "$earlier" file; then
		with_missing=
	fi
	# shellcheck disable=SC2046,SC2086 # a list of words
	run_apt $with_missing --allow-downgrades install $(exact 2)
	apt-mark -f "$dir/marks" showauto | xargs -r apt-mark auto >/dev/null
	wrong=$(differences 2)
	if [ -n "$wrong" ]; then
		refuse "$wrong"
	fi
	withdraw_reboot
	echo "the old versions are back"
}

# is_original FILE: true if dpkg has installed this content under this name, with or without /usr.
is_original() {
	local digest
	[ -f "$1" ] || return 1
	digest=$(md5sum <"$1")
	digest=${digest%% *}
	(set +f && grep -qsxF -e "$digest  ${1#/}" -e "$digest  ${1#/usr/}" -e "$digest  usr$1" /var/lib/dpkg/info/*.md5sums)
}

# is_packaged UNIT: true if the unit's file and all of its drop-ins are as their packages made them.
is_packaged() {
	local file
	is_original "$(systemctl show -p FragmentPath --value -- "$1")" || return 1
	for file in $(systemctl show -p DropInPaths --value -- "$1"); do
		is_original "$file" || return 1
	done
}

# may_start_again UNIT: no setting proves that a local unit is not a job, so only those of packages qualify.
may_start_again() {
	is_packaged "$1" && ! is_job "$1"
}

# The services that had to wait for a reboot have got the new files too. Start those that have
# failed, if that is known to be harmless. The others need another reboot.
settle_after_boot() {
	local unit
	sed -n 's/^reboot //p' "$dir/remedies" | while read -r unit; do
		if systemctl -q is-failed -- "$unit" && may_start_again "$unit"; then
			echo "$unit" >>"$dir/restarted"
		else
			touch /run/reboot-required
		fi
	done
}

# Print the packages that have their old version. The services of the others would start with the new one.
rolled_back() {
	present | grep -vxF "$(differences 2 | cut -d ' ' -f 1)" || true
}

do_settle() {
	if ! booted_since_save; then
		# shellcheck disable=SC2046 # a list of words
		stopped_services $(rolled_back) >>"$dir/restarted"
	elif [ -s "$dir/remedies" ]; then
		settle_after_boot
	fi
	if [ -s "$dir/restarted" ]; then
		xargs -d '\n' systemctl reset-failed -- <"$dir/restarted" 2>/dev/null || true
		awk '!seen[$0]++' "$dir/restarted" | xargs -d '\n' timeout 600 systemctl restart --
		echo "the services were restarted again"
	fi
}
