#!/bin/sh
# List the timers. A transient unit has its command line as its description, so print "-" instead.
units=$(/usr/bin/systemctl list-units --all '*.timer' --no-legend --plain --full --no-pager) || exit
printf %s "$units" | awk '{ print $1, $2, $3, $4, "-" }'
