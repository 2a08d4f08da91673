#!/bin/sh
# Changes to $folder, so that later commands can use relative names. Exits with $refusal_status if the
# path leads through a link. targets.c sets the variables.
# shellcheck disable=SC2154,SC2015
cd -P -- "$folder" && [ "$(pwd -P)" = "$folder" ] || {
	echo "$refusal" >&2
	exit "$refusal_status"
}
