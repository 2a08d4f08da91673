#!/bin/sh
# Print the details of the timers, and of the services that they start. Those of all services would cost several times more.
# Then print the account and the backup tool of each of these services.
jobs=/usr/local/lib/opsdeck/opsdeck-jobs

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
starts=''
for line in $timers; do
	case $line in
	Unit=*.service)
		set -- "$@" "${line#Unit=}"
		starts="$starts $line"
		;;
	InactiveExitTimestamp=*) starts="$starts $line" ;;
	esac
done
if [ $# = 0 ]; then
	exit 0
fi
show "$@" || exit
echo

if [ ! -x $jobs ]; then
	exit 0
elif [ "${USER-}" != opsdeck-check ]; then
	$jobs timer-backups
	exit 0
fi
# That answer costs more than all the rest. It changes only if systemd reloads its files, which changes /run/systemd,
# if a timer is loaded or started, or with a new version of opsdeck.
# shellcheck source=src/host/kept.sh
. /usr/local/lib/opsdeck/kept.sh
times=$(stat --printf '%z ' /run/systemd $jobs 2>/dev/null)
repeat_kept timer-backups 3600 "${times:-$$}$starts"
backups=$($jobs timer-backups) || exit 0
printf '%s\n' "$backups"
# It is empty if systemd has not answered.
if [ -n "$backups" ]; then
	keep "$backups"
fi
