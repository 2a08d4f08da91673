#!/bin/sh
# Print the details of the timers, and of the services that they start. Those of all services would cost several times more.

show() {
	/usr/bin/systemctl show --all --no-pager -p Id,Unit,LoadState,ActiveState,SubState,UnitFileState,FragmentPath,InactiveExitTimestamp \
		-p TimersCalendar,TimersMonotonic,LastTriggerUSec,NextElapseUSecRealtime,Type,Restart,Result,ExecMainStatus \
		-p ConditionResult,ConditionTimestamp,AssertResult,AssertTimestamp -- "$@"
}

timers=$(show '*.timer') || exit
printf '%s\n\n' "$timers"
set -f
IFS='
'
for line in $timers; do
	case $line in
	Unit=*.service) set -- "$@" "${line#Unit=}" ;;
	esac
done
if [ $# != 0 ]; then
	show "$@"
fi
