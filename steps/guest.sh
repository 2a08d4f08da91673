#!/bin/sh
# The phases of guest.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

find_tool() {
	tool=qm configs=qemu-server
	if [ -e "/etc/pve/lxc/$object.conf" ]; then
		tool=pct configs=lxc
	fi
	config=/etc/pve/$configs/$object.conf
}

find_tool
keys="${p_memory:+memory} ${p_cores:+cores} ${p_onboot:+onboot}"

# Print the guest's settings. Without --current, they include values that are pending until a
# reboot.
settings() {
	"$tool" config "$object" "$@" | sed -n 's/^\(name\|hostname\|lock\|memory\|cores\|onboot\): /\1 /p'
}

# section [SNAPSHOT]: print the guest's present configuration, or that of a snapshot.
section() {
	name=${1:+[$1]} awk '/^\[/ { current = $0; next } current == ENVIRON["name"]' "$config"
}

setting() {
	section | sed -n "s/^$1: //p"
}

# disks [SNAPSHOT]: print "DISK VOLUME,OPTIONS" for each disk and mount point.
disks() {
	section "${1-}" | sed -En '/,media=cdrom(,|$)/d; s/^(rootfs|(mp|ide|sata|scsi|virtio)[0-9]+): /\1 /p'
}

# Print what tells the guest from another that has had the same number.
identity() {
	echo "tool $tool"
	section | sed -En 's/^net[0-9]+: .*=(([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2})(,.*)?$/mac \1/p
		s/^smbios1: .*uuid=([0-9A-Fa-f-]+).*/uuid \1/p' | tr A-F a-f
}

# The state is compared when a job starts, but a later step or a rollback can run hours after that.
need_same_guest() {
	[ "$(identity)" = "$(printf '%s\n' "$state" | grep -E '^(tool|mac|uuid) ')" ] || refuse guest-replaced
}

status() {
	"$tool" status "$object" | sed -n 's/^status: //p'
}

is() {
	[ "$(status)" = "$1" ]
}

process() {
	"$tool" status "$object" --verbose 1 | sed -n 's/^pid: //p'
}

has_rebooted() {
	is running && [ "$(process)" != "$1" ]
}

# await SECONDS REFUSAL COMMAND...: wait for its success. With high availability, qm and pct
# only queue a request.
await() {
	local end what
	read_clock
	end=$((now + $1 * 100)) what=$2
	shift 2
	until "$@"; do
		read_clock
		[ "$now" -lt $end ] || refuse "$what"
		sleep 2
	done
}

act() {
	local pid
	case $1 in
	start)
		if ! is running; then
			"$tool" start "$object"
		fi
		await 180 "$(fact not-started)" is running
		;;
	shutdown)
		if ! is stopped; then
			"$tool" shutdown "$object" --timeout 180
		fi
		await 240 "$(fact not-stopped)" is stopped
		;;
	reboot)
		pid=$(process)
		"$tool" reboot "$object" --timeout 180
		await 180 "$(fact not-rebooted)" has_rebooted "$pid"
		;;
	esac
}

# stop_guest shutdown|reboot
stop_guest() {
	process >"$dir/stopping"
	act "$1"
	rm "$dir/stopping"
}

# ---- phases

do_state() {
	local node
	need_root
	[ -d /etc/pve/nodes ] || refuse not-a-node
	if [ ! -e "$config" ]; then
		node=$(find /etc/pve/nodes -name "$object.conf" | cut -d / -f 5)
		case $verb:$node in
		copy:* | restore:) state_without_guest ;;
		restore:*) refuse restore-elsewhere node="$node" ;;
		*:) refuse no-guest ;;
		*) refuse on-other-node node="$node" ;;
		esac
		return
	fi
	if [ -n "$p_mac" ] && ! identity | grep -qxF "mac $p_mac"; then
		refuse other-guest mac="$p_mac"
	fi
	echo "status $(status)"
	settings
	identity
	if [ -n "$p_name" ]; then
		echo "taken $(snapshot_time "$p_name")"
	fi
	case $verb in
	backup) choose_storage ;;
	schedule) choose_job ;;
	resize) choose_disk ;;
	restore | copy) choose_backup ;;
	esac
}

check_params() {
	local allowed='' key
	case $verb in
	snapshot | rollback | discard) allowed=name ;;
	backup) allowed=storage ;;
	restore | copy) allowed='from storage' ;;
	schedule) allowed=job ;;
	resize) allowed='disk size' ;;
	migrate) allowed=to ;;
	set) allowed='memory cores onboot' ;;
	esac
	for key in $keys ${p_name:+name} ${p_to:+to} ${p_storage:+storage} ${p_job:+job} ${p_disk:+disk} ${p_size:+size} ${p_from:+from}; do
		among "$allowed" "$key" || refuse extra-param verb="$verb" param="$key"
	done
	case $verb:$p_to$p_memory$p_cores$p_onboot in
	migrate: | set:) refuse missing-param verb="$verb" params="$allowed" ;;
	esac
}

show_settings() {
	local back key wanted value
	back="set $object${p_mac:+ mac=$p_mac}"
	for key in $keys; do
		case $key in
		memory) wanted=$p_memory ;;
		cores) wanted=$p_cores ;;
		onboot) wanted=$p_onboot ;;
		esac
		value=$(old "$key" | sed 's/^current=//')
		if [ -n "$value" ]; then
			fact old-setting setting="$key" value="$value"
		else
			fact default-setting setting="$key"
		fi
		fact new-setting setting="$key" value="$wanted"
		case $tool:$key:$value in
		*:memory:) value=512 ;;
		qm:cores:) value=1 ;;
		*:onboot:) value=0 ;;
		esac
		if is_number "$value"; then
			back=${back:+$back $key=$value}
		else
			back=
		fi
	done
	fact old-values
	if [ -n "$back" ]; then
		echo "revert $back"
	fi
}

do_show() {
	check_params
	if [ "$verb" != shutdown ] && grep -qs '"quorate": 0' /etc/pve/.members; then
		refuse no-quorum
	fi
	# A copy needs nothing of the original.
	if [ "$verb" = copy ] || was 'status absent'; then
		"show_$verb"
		return
	fi
	if [ "$(setting template)" = 1 ] && among 'start snapshot resize restore' "$verb"; then
		refuse template
	fi
	[ -z "$(old lock)" ] || refuse locked lock="$(old lock)" tool="$tool" guest="$object"
	among 'running stopped' "$(old status)" || refuse suspended status="$(old status)"
	fact now name="$(old name)$(old hostname)" status="$(old status)"
	case $verb:$(old status) in
	start:stopped) fact shut-down && echo "revert shutdown $object${p_mac:+ mac=$p_mac}" ;;
	shutdown:running) fact started && echo "revert start $object${p_mac:+ mac=$p_mac}" ;;
	start:* | shutdown:*) echo revert ;;
	reboot:*)
		was 'status running' || refuse not-running
		if [ -n "$earlier" ]; then
			fact reboot-repeated
		else
			fact reboot-stays
		fi
		echo "revert reboot $object${p_mac:+ mac=$p_mac}"
		;;
	migrate:*)
		[ -d "/etc/pve/nodes/$p_to" ] || refuse no-node node="$p_to"
		case $tool:$(old status) in
		pct:running) fact offline-migration ;;
		qm:running) fact live-migration ;;
		esac
		fact stays-moved node="$p_to"
		;;
	set:*)
		show_settings
		;;
	*) "show_$verb" ;;
	esac
}

do_save() {
	if [ "$verb" = copy ] || was 'status absent'; then
		echo absent >"$dir/status"
		return
	fi
	need_same_guest
	if [ -n "$p_name" ] && ! was "taken $(snapshot_time "$p_name")"; then
		refuse snapshot-changed
	fi
	status >"$dir/status"
}

do_apply() {
	case $verb in
	snapshot) take_snapshot ;;
	rollback) roll_back ;;
	discard) discard_snapshot ;;
	backup) back_up ;;
	schedule) add_to_job ;;
	resize) resize_disk ;;
	restore) restore_guest ;;
	copy) copy_guest ;;
	migrate)
		case $tool:$(status) in
		qm:running) set -- --online 1 --with-local-disks 1 ;;
		pct:running) set -- --restart 1 ;;
		*) set -- ;;
		esac
		if ! "$tool" migrate "$object" "$p_to" "$@" >"$dir/migration" 2>&1; then
			refuse migration-failed error="$(tail -n 2 "$dir/migration" | paste -sd ' ')"
		fi
		await 3000 "$(fact not-arrived node="$p_to")" test -e "/etc/pve/nodes/$p_to/$configs/$object.conf"
		;;
	set)
		"$tool" set "$object" ${p_memory:+--memory "$p_memory"} ${p_cores:+--cores "$p_cores"} ${p_onboot:+--onboot "$p_onboot"}
		if [ "$(settings)" != "$(settings --current 1)" ]; then
			fact needs-reboot
		fi
		;;
	shutdown | reboot) stop_guest "$verb" ;;
	*) act "$verb" ;;
	esac
}

do_undo() {
	local key
	case $verb:$(cat "$dir/status") in
	migrate:*)
		[ -e "$config" ] || refuse has-moved node="$p_to"
		;;
	snapshot:*)
		if [ -e "$dir/snapshot" ]; then
			fact snapshot-kept name="$(cat "$dir/snapshot")"
		fi
		;;
	schedule:*)
		if job_has_guest "$(old job)"; then
			edit_job remove "$(old job)" "$object" >/dev/null
			fact out-of-job
		fi
		;;
	restore:* | copy:*) undo_restore ;;
	start:stopped)
		need_same_guest
		act shutdown
		fact stopped-again
		;;
	set:*)
		need_same_guest
		for key in $keys; do
			case $key:$(old "$key") in
			memory:) "$tool" set "$object" --memory 512 ;;
			*:) "$tool" set "$object" --delete "$key" ;;
			*) "$tool" set "$object" "--$key" "$(old "$key")" ;;
			esac
		done
		fact values-back
		;;
	esac
}

do_settle() {
	# A shutdown that has timed out can still finish later.
	if [ -e "$dir/stopping" ] && is running && [ "$(process)" = "$(cat "$dir/stopping")" ]; then
		refuse state-unknown tool="$tool" guest="$object"
	fi
	case $verb:$(cat "$dir/status"):$earlier in
	reboot:running:?*)
		need_same_guest
		if is running; then
			act reboot
		else
			act start
		fi
		;;
	shutdown:running:* | reboot:running:*)
		need_same_guest
		act start
		;;
	rollback:running:* | restore:running:*)
		if is running; then
			return 0
		fi
		need_same_guest
		act start
		;;
	*) return 0 ;;
	esac
	fact runs-again
}
