#!/bin/sh
# The phases of drill.yml; see opsdeck-step(5). The step only leaves a request, so that a drill has the limits of the check,
# and holds up no other change.

do_state() {
	grep -q "/opsdeck-drill report " "$lib/list-root" || refuse drills-off
	[ -n "$(docker ps -q -f "label=com.docker.compose.project.working_dir=$object")" ] || refuse no-project
}

do_show() {
	fact drill-waits
	echo revert
}

do_apply() {
	"$lib/opsdeck-drill" request "$object"
	fact drill-requested
}
