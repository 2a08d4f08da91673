#!/bin/sh
# List all services, the other units that have failed, and the targets of rescue and emergency mode if the host is in
# that mode or on its way there. A transient unit has its command line as its description, so print "-" instead.
#
# Each call of systemctl is costly, so one does all that. Devices, slices and targets cannot fail.
units=$(/usr/bin/systemctl list-units --all --no-legend --plain --full --no-pager rescue.target emergency.target \
	'*.service' '*.socket' '*.mount' '*.automount' '*.swap' '*.timer' '*.path' '*.scope') || exit
printf %s "$units" | awk '$1 ~ /[.]service$/ || $3 == "failed" || $1 ~ /[.]target$/ && ($3 != "inactive" || $5 == "start") {
	print $1, $2, $3, $4, "-"
}'
