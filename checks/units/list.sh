#!/bin/sh
# List the units that have "failed", or all "services". A transient unit has its command line as its description, so print "-" instead.
case $1 in
failed) set -- --failed ;;
*) set -- --all '*.service' ;;
esac
units=$(/usr/bin/systemctl list-units "$@" --no-legend --plain --full --no-pager) || exit
printf %s "$units" | awk '{ print $1, $2, $3, $4, "-" }'
