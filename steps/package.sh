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
host_lists=/var/lib/apt/lists
own_lists=/var/cache/opsdeck-lists # see simulate_current
own_lists_room_kib=524288

# The approval binds the versions, and not the lists that they come from. So a file tells the later phases of a job.
if [ -e "${dir-}/own-lists" ] && [ -e $own_lists/apt.conf ]; then
	export APT_CONFIG=$own_lists/apt.conf
fi

# Run apt, and print the end of its output only if it fails. After a success, apt removes the files that
# it has downloaded, but not those that download_files has.
run_apt() {
	if apt -o APT::Keep-Downloaded-Packages=false "$@" >"$dir/apt" 2>&1; then
		if [ -s "$dir/downloaded" ]; then
			xargs -d '\n' rm -f -- <"$dir/downloaded" || true
		fi
		return 0
	fi
	fact apt-failed error="$(grep -m 1 '^E: ' "$dir/apt")"
	tail -n 15 "$dir/apt" | sed 's/\r*$//; s/.*\r//'
	return 1
}

# Print "NAME OLD NEW" for each package that apt would change, with - for none.
simulate() {
	local said unmet
	if ! said=$(apt --simulate "$@" 2>&1); then
		unmet=$(printf '%s\n' "$said" | sed -nE 's/^ (\S+) : (\S+: )/\1 \2/p' | sed 1q)
		[ -z "$p_update" ] || [ -z "$unmet" ] || refuse revert-does-not-fit problem="$unmet"
		said=$(printf '%s\n' "$said" | grep -m 1 '^E: ') || true
		case $said in
		*'remove is disabled'*) refuse apt-may-not-remove error="${said%.}" ;;
		*'were downgraded'*) refuse apt-downgrade ;;
		*'Unable to locate'*) refuse apt-unknown-package error="$said" ;;
		*) refuse apt-error error="$said" ;;
		esac
	fi
	printf '%s\n' "$said" | sed -nE -e 's/^Inst (\S+) \[(\S+)\] \((\S+).*/\1 \2 \3/p' \
		-e 's/^Inst (\S+) \((\S+).*/\1 - \2/p' -e 's/^(Remv|Purg) (\S+) \[(\S+)\].*/\2 \3 -/p' | sort
}

# Print the packages that an upgrade of all leaves at an old version.
kept_back() {
	if [ "$object" = all ] && [ "$verb" != revert ]; then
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
		if files_of "$name" | grep -E '[.]service$|/init[.]d/' >/dev/null; then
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

# Print the packages in apt's simulation on standard input that get a fix for security: a version after the installed one,
# up to the new one, is from such an archive. The check updates has the same rule.
security_fixes() {
	local upgrades name from to version
	upgrades=$(sed -nE 's/^Inst (\S+) \[(\S+)\] \((\S+) ([^)]*).*/\1 \2 \3 \4/p')
	echo "$upgrades" | awk '/^[^ ]* [^ ]* [^ ]* .*ecurity/ { print $1 }'
	{ echo "$upgrades" && echo "$upgrades" | cut -d ' ' -f 1 | xargs -r apt-cache madison; } |
		awk '$2 != "|" { range[$1] = $2 " " $3; next } $5 $6 ~ /ecurity/ && /Packages$/ && $1 in range { print $1, $3, range[$1] }' |
		while read -r name version from to; do
			if dpkg --compare-versions "$version" gt "$from" && dpkg --compare-versions "$version" le "$to"; then
				echo "$name"
			fi
		done
}

# simulate_security OPTION...: simulate the security updates that remove nothing, with what they need.
simulate_security() {
	local wanted
	wanted=$(apt --simulate "$@" --with-new-pkgs upgrade | security_fixes)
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
		! echo "$moves" | cut -d ' ' -f 1 | grep -qxF "$name" || refuse exception-needed package="$name"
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

# Download the new versions into apt's cache. What has not arrived within a minute is left to `apply`.
download_files() {
	cached_files >"$dir/cached"
	# shellcheck disable=SC2046 # a list of words
	timeout 60 apt-get -qy --download-only install $(exact 3) >"$dir/apt" 2>&1 || true
	cached_files | not_in "$dir/cached" >>"$dir/downloaded" || true
}

# need_files SIMULATION: refuse if the lists name a file that the archive no longer has.
need_files() {
	local state
	state=$(echo "$1" | sed 's/^/simulation /')
	download_files
	! grep -q '^E: Failed to fetch' "$dir/apt" || refuse cannot-download
}

# is_outdated SIMULATION: true if the archive answers that it lacks one of the files. The wrong size ends each download at its
# start. An address with a password is left out, since it would show in the list of processes.
is_outdated() {
	local state scratch answers
	[ -n "$1" ] || return
	state=$(echo "$1" | sed 's/^/simulation /')
	scratch=$(apt_scratch)
	# shellcheck disable=SC2046 # a list of words
	answers=$(apt --print-uris install $(exact 3) 2>/dev/null |
		awk -F "'" -v dir="$scratch/partial" '$1 == "" && $2 ~ /^(http|mirror|copy)[^@]*$/ { print $2 "\n" dir "/" NR "\nChecksum-FileSize:1" }' |
		xargs -r -d '\n' timeout 15 /usr/lib/apt/apt-helper -o Acquire::Retries=0 download-file 2>&1) || true
	rm -rf "$scratch"
	printf '%s\n' "$answers" | grep -Eq '^ +(404 |Failed to stat)'
}

# Fetch the lists, and print apt's first error. They begin as a copy of the host's, so that a source which does not answer keeps
# its list. The hooks are for the host's lists. The read key gets here too, and must not be able to fill the disk.
fetch_own_lists() (
	[ "$(free_kib "${own_lists%/*}")" -ge $own_lists_room_kib ] || refuse no-room-for-lists directory="${own_lists%/*}"
	mkdir -p $own_lists/lists
	exec 9<$own_lists
	flock 9
	printf '%s;\n' "Dir::State::Lists \"$own_lists/lists\"" 'Dir::Cache::pkgcache ""' "Dir::Cache::srcpkgcache \"$own_lists/cache.bin\"" \
		'#clear APT::Update' >$own_lists/new || exit
	mv $own_lists/new $own_lists/apt.conf || exit
	find $host_lists/ -maxdepth 1 -type f -exec cp -put $own_lists/lists {} + 2>/dev/null || true
	timeout -v 80 apt-get -q -c $own_lists/apt.conf -o Acquire::Languages=none update 2>&1 | awk '/^(E: |W: Failed|timeout: )/ && !seen++'
)

# simulate_current COMMAND...: set $moves by this simulation. If the host's lists are missing or too old for it, the step uses fresh
# ones. These are kept apart, since a review changes nothing that the host uses.
simulate_current() {
	local error
	if moves=$("$@" 2>/dev/null) && ! is_outdated "$moves"; then
		return
	fi
	error=$(fetch_own_lists) || exit
	export APT_CONFIG=$own_lists/apt.conf
	[ "$dir" = /nonexistent ] || touch "$dir/own-lists"
	# A source that fails may have nothing to do with this step, and must not hide what else apt says.
	# shellcheck disable=SC2086 # a list of words
	if [ -n "$error" ] && apt --simulate install $names${p_version:+=$p_version} 2>&1 | grep -Eq 'Unable to locate|no installation candidate|was not found'; then
		refuse lists-not-fetched error="$error"
	fi
	moves=$("$@")
	[ -z "$error" ] || ! is_outdated "$moves" || refuse lists-not-fetched error="$error"
}

# Packages from one source must often have the same version, so pin them all.
simulate_version() {
	local source
	[ "$names" = "$object" ] || refuse version-of-several
	# Not local: the trap runs after this function has returned.
	pins=$(mktemp)
	trap 'rm -f "$pins"' EXIT
	source=$(dpkg-query -W -f '${source:Package}\n' "$object" 2>/dev/null | sed 1q)
	printf 'Package: src:%s:any\nPin: version %s\nPin-Priority: 999\n\n' "${source:-$object}" "$p_version" >"$pins"
	cat /etc/apt/preferences >>"$pins" 2>/dev/null || true
	simulate -o "Dir::Etc::Preferences=$pins" "$@" install "$object=$p_version"
}

# exact 2|3: print the arguments that make apt install the old (2) or the new (3) versions.
exact() {
	# Otherwise apt would add the packages of the same source that it has kept back, or recommended ones.
	echo '-o APT::Get::Upgrade-By-Source-Package=false --no-install-recommends'
	old simulation | awk -v c="$1" '{ print $1 ($c == "-" ? "-" : "=" $c) }' | if [ "$1" = 2 ] || [ "$verb" = revert ]; then
		echo --allow-downgrades
		prefer_kept
	else
		cat
	fi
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
			fact wrong-version package="$name" found="$(installed "$name")" wanted="$from"
		fi
	done
}

# Print NAME=VERSION for each old version.
old_versions() {
	old simulation | awk '$2 != "-" { print $1 "=" $2 }'
}

# Print "PATH MD5" for the configuration files of these packages.
conffiles() {
	if [ $# != 0 ]; then
		dpkg-query -W -f '${Conffiles}\n' -- "$@" 2>/dev/null | sed -n 's/^ \(.* [0-9a-f]\{32\}\)$/\1/p'
	fi
}

# list_fact CODE NAME WORD...: report a fact with the words as one field, unless there are none.
list_fact() {
	local code="$1" name="$2"
	shift 2
	[ $# = 0 ] || fact "$code" "$name=$*"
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

# Print "FREE_KB PLACE" for /boot, and for each EFI partition that gets copies of the kernels. proxmox-boot-tool leaves its
# partitions unmounted, and copies the new kernel before it removes an old one.
boot_places() {
	local place
	for place in /boot /efi /boot/efi; do
		if [ $place = /boot ] || [ -n "$(find $place/loader/entries $place/EFI/Linux -type f 2>/dev/null)" ]; then
			df -Pk $place | awk -v place=$place 'END { print $4, place }'
		fi
	done
	grep -sx '[0-9A-Fa-f-]\{9\}' /etc/kernel/proxmox-boot-uuids | while read -r place; do
		fsck.fat -nv "/dev/disk/by-uuid/$place" 2>/dev/null | awk -v place="$(fact efi-partition uuid="$place")" '
			/ bytes per cluster$/ { size = $1 }
			/ files, [0-9]+\/[0-9]+ clusters$/ { split($(NF - 1), n, "/"); print int((n[2] - n[1]) * size / 1024), place }'
	done
}

# need_boot_room SIMULATION: refuse unless these places have room for each kernel in it. One needs as much as the largest
# that is in /boot, and a tenth more. Even a rebuilt kernel is written beside the old one.
need_boot_room() {
	local count need free unneeded name
	count=$(echo "$1" | grep -Ec "^$kernel_package\S* \S+ [^-]") || return 0
	need=$(find /boot -maxdepth 1 -type f ! -name '*rescue*' ! -name '*.*bak' -printf '%k %f\n' 2>/dev/null | awk -v count="$count" '
		sub(/^(vmlinu[xz]|initrd[.]img|System[.]map|config)-/, "", $2) && (size[$2] += $1) > most { most = size[$2] }
		END { print int(count * most * 1.1) }')
	free=$(boot_places | sort -n | sed 1q)
	[ "$need" -gt "${free%% *}" ] || return 0
	need=$(fact boot-space place="${free#* }" free="$((${free%% *} / 1024))" needed="$((need / 1024 + 1))")
	unneeded=$(unneeded_kernels | sed 3q | paste -sd ,)
	[ -n "$unneeded" ] || refuse boot-full space="$need"
	# shellcheck disable=SC2154 # the runner sets $lib
	read -r name <"$lib/name"
	refuse boot-has-old-kernels space="$need" packages="$unneeded" host="$name"
}

# For a revert, print the files of steps that have now become the configuration of a package: those
# that were written before, and those in /etc that are still to be written.
brought() {
	local each
	all_conffiles | not_in "$dir/conffiles" | grep -xFf "$var/written" 2>/dev/null || true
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

check_words() {
	case $verb:$object:$p_version in
	upgrade:all: | upgrade:security: | full-upgrade:all: | refresh:all:) ;;
	full-upgrade:* | refresh:*) refuse only-all verb="$verb" ;;
	*) [ -z "$p_offer$p_except" ] || refuse upgrade-only-params ;;
	esac
	case $verb:$p_update:$p_version in
	revert:?*:) ;;
	revert:* | *:?*:*) refuse revert-params ;;
	esac
	if [ "$verb:$object" = upgrade:security ] && is_node; then
		refuse needs-full-upgrade
	fi
}

# check_moves SIMULATION: refuse what the step's words, or the boundary, do not allow.
check_moves() {
	local moves="$1" name
	name=$(printf '%s\n' "$moves" | awk '$1 ~ /^(proxmox-ve|pve-manager)$/ && $3 == "-" { print $1; exit }')
	[ -z "$name" ] || refuse removes-proxmox package="$name"
	keep_kernels "$moves"
	name=$(echo "$moves" | removals | head -n 1)
	if [ "$verb" = upgrade ] && [ -n "$name" ]; then
		refuse removes-package package="$name"
	fi
	# The runner has checked only the named packages against the boundary. Check their
	# dependencies too.
	for name in $(echo "$moves" | cut -d ' ' -f 1); do
		if is_barred "${name%:*}" && ! among "$names" "${name%:*}"; then
			refuse changes-barred package="$name"
		fi
		if [ "$verb" = remove ] && ! among "$names" "${name%:*}" &&
			! has_line package remove "${name%:*}" '' && is_inside package remove "$object"; then
			refuse removes-unnamed package="$name"
		fi
	done
}

# ---- phases

do_state() {
	local unfinished moves
	need_root
	command -v apt-get >/dev/null || refuse no-apt
	check_words
	unset APT_CONFIG
	rm -f "$dir/own-lists"
	case $verb in
	refresh) return ;;
	*upgrade | revert) need_idle_node ;;
	esac
	# apt misses a change by dpkg that leaves the size of the status file, and its time in seconds, the same.
	find /var/cache/apt/pkgcache.bin ! -newermc /var/lib/dpkg/status -delete 2>/dev/null || true
	unfinished=$(dpkg-query -W -f '${Package} ${db:Status-Status}\n' | grep -Ev ' (installed|not-installed|config-files)$') ||
		true
	[ -z "$unfinished" ] || refuse dpkg-unfinished package="${unfinished%% *}"
	# shellcheck disable=SC2046,SC2086 # a list of words
	case $verb:$object:$p_version$p_offer in
	upgrade:security:) moves=$(simulate_routine $(echo "$p_except" | tr , ' ')) ;;
	upgrade:all: | full-upgrade:all:) moves=$(simulate_all $(echo "$p_except" | tr , ' ')) ;;
	upgrade:all:"$p_offer" | upgrade:security:"$p_offer" | full-upgrade:all:"$p_offer") moves=$(simulate_offer $(echo "$p_except" | tr , ' ')) ;;
	upgrade:*:) moves=$(simulate --no-remove --only-upgrade install $names) ;;
	upgrade:*) moves=$(simulate_version --no-remove --only-upgrade) ;;
	revert:*) moves=$(simulate_revert) ;;
	install:*:) simulate_current simulate install $names ;;
	install:*) simulate_current simulate_version ;;
	remove:*)
		moves=$(simulate $(removal_options) remove $names)
		! echo "$moves" | grep -q ' [^-]\S*$' || refuse other-packages
		;;
	esac
	check_moves "$moves"
	# An earlier step may make room, so `save` looks again.
	[ -n "$earlier" ] || need_boot_room "$moves"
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

# show_revert LOST: the argument lists the old versions that neither the host nor the archive has.
show_revert() {
	local all
	# A step's object has at most 1024 bytes.
	all=$(old simulation | cut -d ' ' -f 1 | paste -sd ,)
	case $verb in
	install)
		if [ -z "$(present)" ] && [ ${#all} -gt 1024 ]; then
			all=$object
			fact partial-revert packages="$object"
		fi
		if [ -z "$(present)" ]; then
			echo "revert remove $all"
		fi
		fact revert-keeps-files
		;;
	remove)
		if [ -z "$(old_versions | not_offered)" ] && [ ${#all} -le 1024 ]; then
			echo "revert install $all"
		fi
		;;
	*upgrade | revert)
		if [ "$1" != "$(old_versions)" ]; then
			echo "revert revert all update=$(update_id)"
		fi
		;;
	esac
}

# Print the running services from the same sources as the changed packages. They may load a module or run a program of
# these packages only while a client is connected, as Samba does.
related_services() {
	old simulation | service_sources | cut -d ' ' -f 2 | tr , '\n' | only_active
}

# shellcheck disable=SC2046 # lists of words
show_services() {
	local all scripted
	if ! restarts_services; then
		list_fact may-need-restart units $(services $(present))
		return
	fi
	[ -z "$p_offer" ] || fact offer-number
	all=$(remedies) scripted=$(scripted_services active $(present))
	list_fact restarts units \
		$(printf '%s\n' "$scripted" "$(echo "$all" | sed -n 's/^restart //p')" | sort -u)
	list_fact reloads units $(echo "$all" | sed -n 's/^reload //p' | grep -vxF "$scripted")
	fact scripts-restart
	list_fact not-restarted units \
		$(echo "$all" | sed -n 's/^none //p' | grep -vxF "$scripted" | grep -v -e @ -e '^run-')
	list_fact until-reboot units $(echo "$all" | sed -n 's/^reboot //p' | grep -vxF "$scripted")
	list_fact related units \
		$(related_services | grep -vxF -e "$scripted" -e "$(echo "$all" | sed -nE 's/^(restart|reload|reboot) //p')")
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
			fact dpkg-locked pid="$pid" program="$(cat "/proc/$pid/comm" 2>/dev/null)"
		fi
	done
	# shellcheck disable=SC2046 # a list of words
	list_fact held packages $(apt-mark showhold)
	# shellcheck disable=SC2046 # a list of words
	list_fact edited files $(conffiles $(present) | while read -r line; do
		if [ -f "${line% *}" ] && [ "$(md5sum <"${line% *}")" != "${line##* }  -" ]; then
			echo "${line% *}"
		fi
	done)
	show_services
	if [ -e /run/reboot-required ]; then
		fact reboot-pending
	fi
	# shellcheck disable=SC2046 # a list of words
	list_fact needs-reboot packages $(needs_boot)
	# shellcheck disable=SC2046 # a list of words
	list_fact may-need-reboot packages $(for name in $(present); do
		if grep -qs reboot-required "/var/lib/dpkg/info/$name.postinst"; then
			echo "$name"
		fi
	done)
}

# Say where the step does more or less than its words suggest.
show_extent() {
	if [ "$verb" != remove ]; then
		# shellcheck disable=SC2046 # a list of words
		list_fact removes packages $(old simulation | removals)
	fi
	# shellcheck disable=SC2046 # a list of words
	list_fact kept-back packages $(kept_back)
	if is_node && [ "$verb" = upgrade ] && [ "$object" != all ]; then
		fact partial-upgrade
	fi
	if [ "$verb" = revert ]; then
		show_reverted
	fi
}

do_show() {
	local name from to lost
	if [ "$verb" = refresh ]; then
		fact lists-stay
		if [ -n "$p_daily" ]; then
			fact daily-refresh file="$daily_file"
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
		fact nothing-to-do
		echo "revert"
		return
	fi
	if [ -n "${p_offer-}" ] && is_outdated "$(old simulation)"; then
		touch $stale_mark
		refuse stale-lists
	fi
	if [ "$verb" = install ] && [ -e $own_lists/apt.conf ] && { ! is_possible "$(old simulation)" || is_outdated "$(old simulation)"; }; then
		export APT_CONFIG=$own_lists/apt.conf
		fact own-lists
	fi
	lost=$(old_versions | not_kept | not_offered)
	# shellcheck disable=SC2046 # a list of words
	list_fact needs-archive versions $(old_versions | not_kept | grep -xFf "$kept/missed" 2>/dev/null | grep -vxF "$lost")
	lost=$(echo "$lost" | not_cached)
	# shellcheck disable=SC2086 # a list of words
	list_fact old-versions-lost versions $lost
	if [ -n "$lost" ]; then
		echo lost
		# shellcheck disable=SC2046 # a list of words
		list_fact converts-data packages $(old migrates)
	elif [ -n "$(old migrates)" ]; then
		fact rollback-needs-operator packages="$(old migrates | xargs)"
	else
		fact old-versions-back
		echo undoable
	fi
	for name in $(old simulation | awk -v verb="$verb" 'verb !~ /upgrade|revert/ || $3 == "-" { print $1 }'); do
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
	need_boot_room "$(old simulation)"
	if [ -n "$state" ]; then
		# For an offer, `state` has downloaded them.
		[ "$verb" = revert ] || [ -n "$p_offer" ] || download_files
		keep_step
	fi
	# shellcheck disable=SC2046 # a list of words
	await_jobs $(present)
	# shellcheck disable=SC2046 # a list of words
	startable_units $(present) >"$dir/startable"
	stopped_units >"$dir/stopped"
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
	# shellcheck disable=SC2046 # a list of words
	module_services $(present) >"$dir/modules"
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
			refuse unreviewed-change package="$name"
		fi
	done
}

protect_migrated_data() {
	if [ -n "$(old migrates)" ] && [ -n "$(differences 2)" ]; then
		hold_on_failure
	fi
}

# A source that fails does not keep the lists of the others from being used.
refresh_lists() {
	local said failed
	rm -f $stale_mark
	said=$(run_apt --error-on=any update) && return
	failed=$(awk '/^Err:/ { print $2, $3 }' "$dir/apt" | sort -u)
	if [ -z "$failed" ] || ! awk '/^(Hit|Get):/ { print $2, $3 }' "$dir/apt" | grep -qvxF "$failed"; then
		echo "$said"
		return 1
	fi
	echo "$failed" | facts not-refreshed source
}

# What needs attention is printed first, because long output is cut.
do_apply() {
	local unit run line name from to no_remove=''
	if [ "$verb" = refresh ]; then
		refresh_lists
		if [ -n "$p_daily" ]; then
			echo 'APT::Periodic::Update-Package-Lists "1";' >$daily_file
			systemctl -q is-active apt-daily.timer || fact no-daily-refresh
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
	if ! keeping_stopped run_apt $with_missing $no_remove --mark-auto install $(exact 3); then
		dpkg-query -W -f '${Package} ${db:Status-Status}\n' | sed -n 's/ half-[a-z]*$//p' | xargs -r echo result broken
		differences 3
		protect_migrated_data
		return 1
	fi
	protect_migrated_data
	# shellcheck disable=SC2086 # a list of words
	case $verb in
	install) apt-mark manual $names >/dev/null ;;
	revert)
		regain_files
		# What the update had removed must not go again with the next autoremove.
		old simulation | awk '$2 == "-" { print $1 }' | xargs -r apt-mark manual >/dev/null
		;;
	esac
	start_stopped_services
	restart_services
	report_old_modules
	# shellcheck disable=SC2046 # a list of words
	list_fact not-kept versions $(old_versions | not_kept)
	if [ -e /run/reboot-required ] || [ -n "$(needs_boot)" ]; then
		fact reboot-needed
	fi
	while read -r unit run; do
		if ! systemctl -q is-active -- "$unit"; then
			fact no-longer-running unit="$unit"
		elif [ "$(invocation "$unit")" = "$run" ] && ! grep -qsxF "$unit" "$dir/restarted"; then
			fact left-running unit="$unit"
		fi
	done <"$dir/units"
	# shellcheck disable=SC2046 # a list of words
	conffiles $(present) | while read -r line; do
		if [ -e "${line% *}.dpkg-dist" ]; then
			fact conffile-kept file="${line% *}"
		fi
	done
	old simulation | while read -r name from to; do
		case "$from $to" in
		*' -') fact now-removed package="$name" old="$from" ;;
		'- '*) fact now-installed package="$name" new="$to" ;;
		?*' '*) fact now-changed package="$name" old="$from" new="$to" ;;
		esac
	done
	if [ "$verb" = install ]; then
		# shellcheck disable=SC2046 # a list of words
		echo "result conffiles" $(brought)
	fi
}

do_healthy() {
	local wrong
	wrong=$(differences 3)
	[ -z "$wrong" ] || refuse "$(echo "$wrong" | paste -sd ';')"
}

do_keep() {
	bar_reverted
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

# Refuse a rollback that lacks a file. A kept file only replaces this step's own version: the apply key could
# otherwise leave a job open, and use it to take back an update that was made since.
need_old_versions() {
	local name from to now unlisted
	unlisted=$(old_versions | not_offered)
	old simulation | while read -r name from to; do
		now=$(installed "$name")
		if [ "$now" = "$from" ] || ! echo "$unlisted" | grep -qxF "$name=$from"; then
			continue
		fi
		[ -z "$(echo "$name=$from" | not_kept)" ] || refuse old-version-missing package="$name" version="$from"
		among "- $from $to" "${now#* }" || refuse changed-again package="$name" version="${now#* }"
	done
}

do_undo() {
	local name moves wrong
	[ -n "$(differences 2)" ] || return 0
	if [ -n "$(ls /var/lib/dpkg/updates)" ]; then
		dpkg --force-confold --configure -a >/dev/null 2>&1 || true
	fi
	need_old_versions
	# A rollback may touch only the packages that were reviewed.
	# shellcheck disable=SC2046 # a list of words
	moves=$(simulate install $(exact 2))
	for name in $(echo "$moves" | cut -d ' ' -f 1); do
		old simulation | cut -d ' ' -f 1 | grep -qxF "$name" || refuse rollback-changes-more package="$name"
	done
	if [ "$verb" != remove ] || ! among "$earlier" file; then
		with_missing=
	fi
	# shellcheck disable=SC2046,SC2086 # a list of words
	keeping_stopped run_apt $with_missing install $(exact 2)
	regain_files
	apt-mark -f "$dir/marks" showauto | xargs -r apt-mark auto >/dev/null
	wrong=$(differences 2)
	[ -z "$wrong" ] || refuse "$(echo "$wrong" | paste -sd ';')"
	withdraw_reboot
	forget_old_modules
	fact versions-restored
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
	local name from
	old simulation | while read -r name from _; do
		[ "$from" = - ] || [ "$(installed "$name")" != "$from" ] || echo "$name"
	done
}

do_settle() {
	local unit how wrong status=0
	wrong=$(differences 2)
	touch "$dir/restarted"
	if ! booted_since_save; then
		# shellcheck disable=SC2046 # a list of words
		stopped_services $(rolled_back) >>"$dir/restarted"
	elif [ -s "$dir/remedies" ]; then
		settle_after_boot
	fi
	# shellcheck disable=SC2013 # names of units
	for unit in $(awk '!seen[$0]++' "$dir/restarted"); do
		how=restart
		if stays_stopped "$unit"; then
			fact unit-stays-stopped unit="$unit"
			continue
		elif grep -qxF "reload $unit" "$dir/remedies"; then
			how=reload-or-restart
		fi
		systemctl reset-failed -- "$unit" 2>/dev/null || true
		if ! control_alone $how "$unit"; then
			status=1
		elif [ -z "$wrong" ]; then
			fact runs-old-version unit="$unit"
		else
			fact service-restarted unit="$unit"
		fi
	done
	return $status
}
