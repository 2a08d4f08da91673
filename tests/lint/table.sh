#!/bin/sh
# The table in checks/README.md shows its checks as they are. Few checks are untested, and those say so.
set -eu
opsdeck=$PWD/opsdeck
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}/checks"
sh ./table.sh "$opsdeck" --check

untested=$("$opsdeck" check table --dir "$PWD" | sed -n 's/^|[^|]*| \[\([^]]*\)\].* neither |$/\1/p' | sort | xargs)
marked=$(grep -lx 'source: none' -- */check.yml | cut -d/ -f1 | sort | xargs)
if [ "$untested" != "$marked" ]; then
	echo "FAIL: the untested checks are: $untested; but those with \"source: none\" are: $marked"
	exit 1
fi
if [ "$(echo "$untested" | wc -w)" -gt 8 ]; then
	echo "FAIL: more than eight checks are untested; record a sample or read the source: $untested"
	exit 1
fi
