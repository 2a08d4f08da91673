#!/bin/sh
# The phases of command.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

do_show() {
	may_obey "$object" as_anybody || refuse "$distrust"
	if names_access "${object##*/}"; then
		show_access
	fi
}

# A command that cannot start has not begun, so its rollback steps must not run.
do_save() {
	# An earlier step may have made a link, or changed an owner.
	may_obey "$object" || refuse "$distrust"
	if [ ! -f "$object" ] || [ ! -x "$object" ]; then
		refuse not-executable
	fi
}

# The data is the list of words, each quoted for the shell.
do_apply() {
	local status
	eval "set -- $(cat "$dir/data")"
	status=0
	"$@" || status=$?
	[ "$status" = "${p_expect:-0}" ] || refuse exit-status status="$status"
}
