#!/bin/sh
# What a change of packages does with the host's services: it restarts those that run old files, starts
# none that the operator has stopped, and repeats no job.

unit_name='[A-Za-z0-9][A-Za-z0-9_.@-]*[A-Za-z0-9][.](service|socket|timer|path)'

# Print the services of the processes whose files "cgroup" are named on standard input. An account can name the cgroups
# below that of its service, so only the first service in a path counts.
services_of() {
	xargs -r cat 2>/dev/null |
		sed -nE 's,^[^:]*:[^:]*:/system[.]slice(/[^/]*[.]slice)*/([A-Za-z0-9_.@:\\-]*[.]service)(/.*)?$,\2,p' | sort -u
}

# Print dpkg's lists of the files of these packages. `dpkg-query -L` gives up at a package that is installed for two architectures.
file_lists() {
	local name
	[ $# != 0 ] || return 0
	find /var/lib/dpkg/info -name '*.list' 2>/dev/null |
		grep -F "$(for name; do printf '/%s.list\n/%s:\n' "${name%:*}" "${name%:*}"; done)" || true
}

files_of() {
	file_lists "$@" | xargs -r cat
}

# The services that have loaded a program or a library of these packages.
loading_services() {
	[ $# != 0 ] || return 0
	# shellcheck disable=SC2062 # the argument is a path
	files_of "$@" | grep -E '[.]so\b|bin/|libexec/' | (set +f && grep -lsFf - /proc/[0-9]*/maps) |
		sed 's/maps$/cgroup/' | services_of
}

# True for an offer or a revert. Other proposals have steps of their own to start and restart services.
restarts_services() {
	[ -n "$p_offer$p_update" ]
}

# The services that these packages contain.
own_services() {
	files_of "$@" | sed -n 's|.*/systemd/system/\([^/]*[.]service\)$|\1|p'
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
		module_services "$@"
	} | grep -v -e '^run-' -e '@[.]service$' | sort -u | only_active
}

# For refuse_barred_unit.
refuse_barred() {
	local name
	for name; do
		! is_barred "$name" || refuse service-barred unit="$name"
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

# is_wanted UNIT: true if the host starts it by itself. What was started by hand may be a job, whatever its settings.
is_wanted() {
	has_property "$1" 'UnitFileState=enabled|(Wanted|Required|Upheld)By=.|BusName=.|TriggeredBy=.*[.]socket'
}

# is_listening UNIT: true if one of its processes waits for clients.
is_listening() {
	ss -Hltuxp 2>/dev/null | grep -o 'pid=[0-9]*' | sort -u | sed 's|pid=\(.*\)|/proc/\1/cgroup|' | xargs -r cat 2>/dev/null |
		grep -F "/$1" >/dev/null
}

# is_daemon UNIT: true if something shows that it is meant to run for good. An import that runs at each boot is enabled too.
is_daemon() {
	has_property "$1" 'Restart=(always|on-)|Type=(notify|dbus|forking)' ||
		is_original "$(systemctl show -p FragmentPath --value -- "$1")" || is_listening "$1"
}

# remedy UNIT: print how an offer gets a service off its old files: by a restart, by a reload if that lets its
# tasks go on, by a reboot if a restart would end sessions, guests, the network or a vote, or not at all.
remedy() {
	local how=restart
	case $1 in
	*getty* | ssh*@* | *@*:* | *@[0-9]*-[0-9]* | unattended-upgrades.* | rc-local.*) how=none ;;
	# With a broken configuration, sshd would not come back.
	ssh.service) sshd -t >/dev/null 2>&1 || how=none ;;
	fail2ban.* | crowdsec.*) ;;
	proxmox-backup.* | proxmox-backup-proxy.* | pvescheduler.* | pvedaemon.* | pveproxy.*) how=reload ;;
	dbus* | [gx]dm* | sddm.* | lightdm.* | wpa_supplicant* | frr.* | bird* | ovs* | opsdeck* | vault.* | openbao.*) how=reboot ;;
	docker.* | containerd.* | k3s* | kubelet.* | lx[cd]* | incus* | libvirt* | virtlo* | qemu* | qmeventd.*) how=reboot ;;
	corosync.* | pacemaker.* | pve-* | *watchdog* | ceph* | gluster* | *iscsi* | nfs-* | multipathd.*) how=reboot ;;
	*)
		if names_access "$1"; then
			how=reboot
		# A job must not run twice, and a container has files of its own under the same names.
		elif is_job "$1" || ! is_wanted "$1" || ! is_daemon "$1" ||
			has_property "$1" 'Type=oneshot|Exec.*(docker|podman|containerd|nerdctl|crio|nspawn)'; then
			how=none
		fi
		;;
	esac
	(refuse_barred_unit "$1") 2>/dev/null || how=none
	echo $how
}

# Print "REMEDY UNIT" for each service that an offer leaves with old files.
# shellcheck disable=SC2046 # lists of words
remedies() {
	local unit loading
	restarts_services || return 0
	loading=$(loading_services $(present))
	for unit in $loading; do
		echo "$(remedy "$unit") $unit"
	done
	# That a service has loaded a module is a guess, which is no reason for a reboot.
	for unit in $(module_services $(present) | grep -vxF "$loading"); do
		echo "$(remedy "$unit" | sed s/reboot/none/) $unit"
	done
}

# control_alone VERB UNIT: run systemctl for this unit and the sockets and mounts that it requires. Otherwise systemd would
# also start all that the unit wants, and restart all that requires it, be that a job, barred, or stopped on purpose.
control_alone() {
	systemctl show -p Requires -p BindsTo --value -- "$2" | tr ' ' '\n' | grep -E '^[A-Za-z0-9_.@-]+[.](socket|mount)$' |
		xargs -r timeout 600 systemctl --job-mode=ignore-requirements start -- || return
	timeout 600 systemctl --job-mode=ignore-requirements "$1" -- "$2"
}

# restart_service UNIT VERB: run systemctl with this verb, and record the unit for a rollback.
restart_service() {
	echo "$1" >>"$dir/restarted"
	if ! control_alone "$2" "$1"; then
		echo "result broken $1"
		refuse service-broken unit="$1"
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
			fact service-restarted unit="$unit"
		elif [ "$how" = reload ]; then
			restart_service "$unit" try-reload-or-restart
			fact service-reloaded unit="$unit"
		elif [ "$how" = reboot ]; then
			touch /run/reboot-required
		fi
	done <"$dir/remedies"
}

# is_replaced UNIT: true if starting it would stop another unit.
is_replaced() {
	[ -n "$(systemctl show -p Conflicts -p ConflictedBy --value -- "$1" | tr ' ' '\n' | only_active)" ]
}

# stopped_services PACKAGE...: print the services of these packages that were stopped during an offer. Some packages,
# such as radicale, stop their service for any new version, and never start it. One that retires a service disables it.
stopped_services() {
	local own unit
	if ! restarts_services || [ ! -s "$dir/units" ]; then
		return 0
	fi
	own=$(own_services "$@" | tr '\n' ' ')
	while read -r unit _; do
		if among "$own" "$unit" && ! systemctl -q is-active -- "$unit" && was_stopped "$unit" &&
			systemctl -q is-enabled -- "$unit" 2>/dev/null && ! is_replaced "$unit" && ! is_job "$unit" &&
			! has_property "$unit" Type=oneshot && (refuse_barred_unit "$unit") 2>/dev/null; then
			echo "$unit"
		fi
	done <"$dir/units"
}

start_stopped_services() {
	local unit
	# shellcheck disable=SC2046 # a list of words
	for unit in $(stopped_services $(old simulation | awk '$2 != "-" && $3 != "-" { print $1 }')); do
		restart_service "$unit" start
		fact service-started-again unit="$unit"
	done
}

invocation() {
	systemctl show --value -p InvocationID -- "$1"
}

# scripted_words VERBS PACKAGE...: print the words, as names of units, of the lines in which the packages' scripts do that to
# services. Only the scripts of the installed versions can be read, so this is a forecast.
scripted_words() {
	local name verbs="$1"
	shift
	for name; do
		printf '/var/lib/dpkg/info/%s\n' "$name.preinst" "$name.postinst" "$name:$native.postinst"
	done | xargs -r grep -shE "^[^#]*(systemctl|deb-systemd-invoke|invoke-rc[.]d|service) .*($verbs|_dh_action)" |
		tr -cs 'A-Za-z0-9_.@-' '\n' | sed -E '/[.](service|socket|timer|path)$/!s/$/.service/' | grep '^[A-Za-z0-9]' | sort -u
}

# scripted_services STATE PACKAGE...: print the services in this state that the packages' scripts stop or restart.
scripted_services() {
	local units
	units=$(systemctl list-units --plain --no-legend --type=service --state="$1" 2>/dev/null | cut -d ' ' -f 1)
	shift
	scripted_words 'restart|stop' "$@" | grep -xF "$units" || true
}

# Wait for the jobs that the scripts of these packages would cut short, and begin again.
await_jobs() {
	local unit rounds=0
	for unit in $(scripted_services activating "$@"); do
		while has_property "$unit" Type=oneshot && has_property "$unit" SubState=start; do
			rounds=$((rounds + 1))
			[ $rounds -le 300 ] || refuse job-running unit="$unit"
			sleep 2
		done
	done
}

# Print the units of these packages, and those that their scripts are likely to start.
startable_units() {
	[ $# != 0 ] || return 0
	{
		files_of "$@" | sed -n -e 's|.*/systemd/system/||p' -e 's|^/etc/init[.]d/\(.*\)|\1.service|p'
		scripted_words start "$@"
	} | grep -Ex "$unit_name" || true
}

# units_that_are STATE,...: copy the units from standard input whose files are enabled, for example. To ask about all
# units would take systemd a second.
units_that_are() {
	xargs -r -d '\n' systemctl list-unit-files --no-legend --state="$1" -- | cut -d ' ' -f 1
}

# Print the units that have settings for being enabled, or a link that enables them.
# shellcheck disable=SC2046 # a list of words
installable_units() {
	{
		grep -RlsF '[Install]' $(systemctl show -p UnitPath --value) || true
		find /etc/systemd/system -type l
	} | sed 's|[.]d/[^/]*$||; s|.*/||' | sort -u
}

# Print the host's units that are down on purpose: stopped, disabled, or enabled and yet not started. One that runs on
# demand is not, nor is an enabled one that has crashed.
stopped_units() {
	local unit why triggers
	[ -d /run/systemd/system ] || return 0
	{
		installable_units | units_that_are enabled,disabled
		journalctl -qb -o cat --output-fields=UNIT _PID=1 JOB_TYPE=stop 2>/dev/null || true
	} | grep -Ex "$unit_name" | sort -u |
		xargs -r systemctl show -p Id,LoadState,ActiveState,UnitFileState,Type,RemainAfterExit,BusName,TriggeredBy -- |
		awk -v RS= -F '\n' '/LoadState=loaded/ && /ActiveState=(inactive|failed)/ && !(/Type=oneshot/ && /RemainAfterExit=no/) {
			for (i = 1; i <= NF; i++) { split($i, pair, "="); value[pair[1]] = pair[2] }
			is_idle = (/UnitFileState=disabled/ || /UnitFileState=enabled/ && /ActiveState=inactive/) && !/BusName=[^\n]/
			print value["Id"], is_idle ? "idle" : "unknown", value["TriggeredBy"] }' |
		while read -r unit why triggers; do
			if [ -z "$(echo "$triggers" | tr ' ' '\n' | grep . | only_active)" ] && { [ "$why" = idle ] || was_stopped "$unit"; }; then
				echo "$unit"
			fi
		done
}

# block_starts UNIT...: let systemd skip each start of these units, and of those that they pull in, if they are down on
# purpose. Unlike a mask, a condition fails no script. It ends with the step's process, even if that is killed.
block_starts() {
	local unit units
	units=$(printf '%s\n' "$@" | grep -Ev '^(-|$)|@([.]|$)' | xargs -r -d '\n' systemctl show -p Id,Wants,Requires,BindsTo --value -- |
		tr ' ' '\n' | sort -u | grep -xFf "$dir/down" | not_in "$dir/blocked") || return 0
	for unit in $units; do
		echo "$unit" >>"$dir/blocked"
		install -D -m 644 "$dir/condition" "/run/systemd/system/$unit.d/opsdeck.conf"
	done
	systemctl daemon-reload
}

# The wrapper below starts this phase, with the arguments of systemctl.
do_block() {
	# shellcheck disable=SC2086 # a list of words
	block_starts ${starting-}
}

# A script that is new, runs for a trigger, or computes a name cannot be read beforehand. But Debian's helpers all find
# systemctl through dpkg's PATH, so one that comes first there learns what is about to be started. It also lets
# a running job finish.
install_systemctl_wrapper() {
	install -D -m 700 /dev/stdin "$dir/bin/systemctl" <<-'END'
		#!/bin/sh
		case " $* " in *'start '* | *' --now '*)
			dir=${0%/bin/*}
			dir=$dir kinds=$dir/../kinds starting=$* /bin/sh "$dir/../opsdeck-host" phase block package upgrade all </dev/null >/dev/null 2>&1
		esac
		case " $* " in *'restart '* | *' stop '*)
			words=0 jobs=0
			for word; do
				shift
				case $word in -*) ;; *)
					if [ "$(/bin/systemctl show --value -p Type,RemainAfterExit,SubState -- "$word" 2>/dev/null | sort | xargs)" = 'no oneshot start' ]; then
						jobs=1
						continue
					fi
					words=$((words + 1))
				esac
				set -- "$@" "$word"
			done
			[ "$jobs $words" != '1 1' ] || exit 0
		esac
		exec /bin/systemctl "$@"
	END
}

# Print "UNIT INVOCATION" for each running service of the system.
running_services() {
	systemctl show -p Id,InvocationID --state=running '*.service' |
		awk -v RS= '{ sub(/Id=/, ""); sub(/InvocationID=/, ""); print $1, $2 }' | grep -Ev '^(run-|opsdeck|(user|ssh)[^ ]*@)' || true
}

unblock_starts() {
	local unit
	rm -f "$dir/bin/systemctl"
	[ -s "$dir/blocked" ] || return 0
	sed 's|.*|/run/systemd/system/&.d/opsdeck.conf|' "$dir/blocked" | xargs rm -f
	systemctl daemon-reload
	# Otherwise the next boot would start it.
	for unit in $(units_that_are enabled <"$dir/blocked" | grep -xFf "$dir/disabled"); do
		systemctl -q disable -- "$unit"
		fact service-disabled-again unit="$unit"
	done
}

# keeping_stopped COMMAND...: run apt so that no script of a package starts a unit that is down on purpose. Name the
# services that have been started or restarted although they do not use the packages.
keeping_stopped() {
	local path status=0
	if [ ! -d /run/systemd/system ]; then
		"$@"
		return
	fi
	running_services >"$dir/running"
	cat "$dir/stopped" "$dir/../stopped" 2>/dev/null |
		grep -vxFe "$(systemctl list-units --plain --no-legend --state=active | cut -d ' ' -f 1)" >"$dir/down" || true
	units_that_are disabled <"$dir/down" >"$dir/disabled"
	printf '[Unit]\nConditionPathExists=!/proc/%s\n' $$ >"$dir/condition"
	true >"$dir/blocked"
	# Some scripts call systemctl by its full path.
	# shellcheck disable=SC2046 # a list of words
	block_starts $(cat "$dir/startable")
	install_systemctl_wrapper
	path=$(apt-config dump --format %v DPkg::Path)
	"$@" -o "DPkg::Path=$dir/bin:${path:-$PATH}" || status=$?
	unblock_starts
	running_services | not_in "$dir/running" | cut -d ' ' -f 1 | grep -vxF "$(cut -d ' ' -f 1 "$dir/units")" |
		paste -sd ' ' | facts others-restarted units
	return $status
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
