#!/bin/sh
# The phases of drill.yml; see opsdeck-step(5). The step only leaves a request, so that a drill has the limits of the check,
# and holds up no other change.

guest_state() {
	local tool=qm found
	[ ! -e "/etc/pve/lxc/$object.conf" ] || tool=pct
	[ "$("$tool" status "$object" 2>/dev/null)" = 'status: running' ] || refuse no-running-guest
	found=$("$lib/opsdeck-guest-restore" describe "$object" newest) || refuse backups-unknown
	printf '%s\n' "$found" | sed -n '/^privileged /p'
}

do_state() {
	grep -q "/opsdeck-drill report " "$lib/list-root" || refuse drills-off
	if is_number "$object"; then
		guest_state
		return
	fi
	[ -n "$(docker ps -q -f "label=com.docker.compose.project.working_dir=$object")" ] || refuse no-project
}

do_show() {
	fact drill-waits
	! was 'privileged 1' || fact privileged
	fact drill-cancelled
	echo revert
}

do_apply() {
	! was 'privileged 1' || "$lib/opsdeck-drill" allow "$object"
	"$lib/opsdeck-drill" request "$object"
	fact drill-requested
}

do_undo() {
	"$lib/opsdeck-drill" cancel "$object"
}
