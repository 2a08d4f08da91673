#!/bin/sh
# The phases of guest.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

tool=qm configs=qemu-server
if [ -e "/etc/pve/lxc/$object.conf" ]; then
	tool=pct configs=lxc
fi
keys="${p_memory:+memory} ${p_cores:+cores} ${p_onboot:+onboot}"

# Print the guest's settings. Without --current, they include values that are pending until a
# reboot.
settings() {
	"$tool" config "$object" "$@" | sed -n 's/^\(name\|hostname\|lock\|memory\|cores\|onboot\): /\1 /p'
}

# Print the guest's MAC addresses, which tell it from another that has had the same number.
macs() {
	sed -En '/^\[/q; s/^net[0-9]+: .*=(([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2})(,.*)?$/mac \1/p' \
		"/etc/pve/$configs/$object.conf" | tr A-F a-f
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

# await SECONDS WHAT COMMAND...: wait until the command succeeds. With high availability, qm and pct
# only queue a request.
await() {
	local end what
	read_clock
	end=$((now + $1 * 100)) what=$2
	shift 2
	until "$@"; do
		read_clock
		[ "$now" -lt $end ] || refuse "the guest has not $what"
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
		await 180 started is running
		;;
	shutdown)
		if ! is stopped; then
			"$tool" shutdown "$object" --timeout 180
		fi
		await 240 stopped is stopped
		;;
	reboot)
		pid=$(process)
		"$tool" reboot "$object" --timeout 180
		await 180 'started again' has_rebooted "$pid"
		;;
	esac
}

# ---- phases

do_state() {
	local node
	need_root
	[ -d /etc/pve/nodes ] || refuse "this host is not a Proxmox VE node"
	if [ ! -e "/etc/pve/$configs/$object.conf" ]; then
		node=$(find /etc/pve/nodes -name "$object.conf" | cut -d / -f 5)
		refuse "there is no such guest here${node:+: it is on $node}"
	fi
	if [ -n "$p_mac" ] && ! macs | grep -qxF "mac $p_mac"; then
		refuse "another guest has this number now: it lacks the MAC address $p_mac"
	fi
	echo "status $(status)"
	settings
	macs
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
		printf '%s\n' "remove $key ${value:-(the default)}" "add $key $wanted"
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
	echo "rollback the old values come back"
	if [ -n "$back" ]; then
		echo "revert $back"
	fi
}

do_show() {
	# shellcheck disable=SC2086,SC2116 # a list of words; echo joins them
	case $verb:${p_name:+name}${p_to:+to}:$(echo $keys) in
	snapshot:name: | migrate:to: | set::?* | start:: | shutdown:: | reboot::) ;;
	*) refuse "snapshot needs the param 'name', migrate needs 'to', and set needs 'memory', 'cores' or 'onboot'; the other verbs take none" ;;
	esac
	if [ -n "$(old lock)" ]; then
		refuse "the guest is locked for $(old lock): try again when that has ended"
	fi
	among 'running stopped' "$(old status)" || refuse "it is $(old status): resume it first"
	echo "note $(old name)$(old hostname) is $(old status)"
	echo "note this step type has not been tried on a real Proxmox node"
	case $verb:$(old status) in
	start:stopped) printf '%s\n' "rollback it is shut down" "revert shutdown $object${p_mac:+ mac=$p_mac}" ;;
	shutdown:running) printf '%s\n' "rollback it is started" "revert start $object${p_mac:+ mac=$p_mac}" ;;
	start:* | shutdown:*) echo revert ;;
	reboot:*)
		was 'status running' || refuse "it is not running: use do: start"
		if [ -n "$earlier" ]; then
			echo "rollback the reboot is repeated once the earlier steps are undone"
		else
			echo "rollback a reboot cannot be taken back"
		fi
		echo "revert reboot $object${p_mac:+ mac=$p_mac}"
		;;
	snapshot:*)
		if grep -qxF "[$p_name]" "/etc/pve/$configs/$object.conf"; then
			refuse "it has a snapshot of this name"
		fi
		printf '%s\n' "rollback the snapshot stays" revert
		;;
	migrate:*)
		[ -d "/etc/pve/nodes/$p_to" ] || refuse "the cluster has no node $p_to"
		case $tool:$(old status) in
		pct:running) echo "warn a container is shut down to be moved" ;;
		qm:running) echo "note it keeps running, and its local disks are copied" ;;
		esac
		echo "rollback NONE: it stays on $p_to"
		;;
	set:*)
		show_settings
		;;
	esac
}

do_save() {
	status >"$dir/status"
}

do_apply() {
	case $verb in
	snapshot) "$tool" snapshot "$object" "$p_name" ;;
	migrate)
		case $tool:$(status) in
		qm:running) set -- --online 1 --with-local-disks 1 ;;
		pct:running) set -- --restart 1 ;;
		*) set -- ;;
		esac
		if ! "$tool" migrate "$object" "$p_to" "$@" >"$dir/migration" 2>&1; then
			refuse "$(tail -n 2 "$dir/migration" | paste -sd ' ')"
		fi
		await 3000 "arrived on $p_to" test -e "/etc/pve/nodes/$p_to/$configs/$object.conf"
		;;
	set)
		"$tool" set "$object" ${p_memory:+--memory "$p_memory"} ${p_cores:+--cores "$p_cores"} ${p_onboot:+--onboot "$p_onboot"}
		if [ "$(settings)" != "$(settings --current 1)" ]; then
			echo "the change takes effect when the guest is rebooted"
		fi
		;;
	shutdown | reboot)
		process >"$dir/stopping"
		act "$verb"
		rm "$dir/stopping"
		;;
	*) act "$verb" ;;
	esac
}

do_undo() {
	local key
	case $verb:$(cat "$dir/status") in
	migrate:*)
		if [ ! -e "/etc/pve/$configs/$object.conf" ]; then
			refuse "the guest has moved to $p_to: migrate it back there"
		fi
		;;
	start:stopped)
		act shutdown
		echo "the guest is stopped again"
		;;
	set:*)
		for key in $keys; do
			case $key:$(old "$key") in
			memory:) "$tool" set "$object" --memory 512 ;;
			*:) "$tool" set "$object" --delete "$key" ;;
			*) "$tool" set "$object" "--$key" "$(old "$key")" ;;
			esac
		done
		echo "the old values are back"
		;;
	esac
}

do_settle() {
	# A shutdown that has timed out can still finish later.
	if [ -e "$dir/stopping" ] && is running && [ "$(process)" = "$(cat "$dir/stopping")" ]; then
		refuse "the guest's state is unknown, because it may still be stopping: watch '$tool status $object', and start it if it stops"
	fi
	case $verb:$(cat "$dir/status"):$earlier in
	reboot:running:?*)
		if is running; then
			act reboot
		else
			act start
		fi
		;;
	shutdown:running:* | reboot:running:*) act start ;;
	*) return 0 ;;
	esac
	echo "the guest runs again"
}
