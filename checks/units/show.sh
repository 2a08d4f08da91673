#!/bin/sh
# Print the details of the services that are not inactive, and then a block Masked=NAME for each masked unit.
#
# systemd computes hundreds of properties for each, which is a large part of a sweep's cost. So keep the
# answer while all of them are active, and repeat it for up to 15 minutes, until one of these changes:
#
#   /run/systemd/units   when a unit starts or ends
#   /run/systemd         when systemd reloads its files
#   the others           when a unit is enabled, disabled or masked
#
# Most units that start are jobs and sessions, which leave the services as they were. So a change of the first
# directory is followed by a closer look. The states of the units do not depend on all this, since list.sh asks
# for them each time.

show() {
	/usr/bin/systemctl show '*.service' --no-pager \
		-p Id,LoadState,ActiveState,SubState,Result,NRestarts,ExecMainStatus,ExecMainStartTimestamp,UnitFileState,TriggeredBy,Restart || return
	# `systemctl list-unit-files` would take more CPU time than all other checks together.
	find /etc/systemd/system /run/systemd/system /lib/systemd/system -maxdepth 1 -lname /dev/null -printf '\nMasked=%f\n'
	return 0
}

# Print the states of the services, and the ID that each has got at its last start.
list_runs() {
	/usr/bin/systemctl list-units '*.service' --no-legend --plain --full --no-pager
	find /run/systemd/units -name 'invocation:*.service' -printf '%f %l\n'
}

# print_and_keep ANSWER
print_and_keep() {
	printf '%s\n' "$1"
	# From any other state, a unit can move on without a trace in these directories.
	case $1 in
	*ActiveState=[!a]* | *ActiveState=activating*) ;;
	*) keep "$1" ;;
	esac
}

if [ "${USER-}" != opsdeck-check ] || [ ! -d /run/systemd/units ]; then
	show
	exit
fi

# shellcheck source=src/host/kept.sh
. /usr/local/lib/opsdeck/kept.sh
times=$(stat --printf '%z,' /run/systemd/units /run/systemd /run/systemd/system /run/systemd/system/*/ \
	/etc/systemd/system /etc/systemd/system/*/ /lib/systemd/system 2>/dev/null)
# Without the times, the key is never the same.
times=${times:-$$}
repeat_kept shown-services 900 "$times"
shown=$(
	repeat_kept shown-runs 900 "${times#*,}$(list_runs | sha256sum)"
	shown=$(show) && print_and_keep "$shown"
) || exit
print_and_keep "$shown"
