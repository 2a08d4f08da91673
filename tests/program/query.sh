#!/bin/sh
# opsdeck-query runs curl as root, so it accepts no config file that another account can change.
# shellcheck disable=SC2154
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

cat "$src/src/host/is_trusted.sh" "$src/src/host/opsdeck-query.sh" >"$tmp/opsdeck-query"

step='a config file that others can replace'
mkdir -m 0777 "$tmp/open"
echo "trace = $tmp/written" >"$tmp/open/config"
for config in "$tmp/open/config" config; do
	refused 126 'must belong to root' sh "$tmp/opsdeck-query" http root "$config" http://127.0.0.1:1
done

step='a command instead of a query'
refused 125 'unknown query' sh "$tmp/opsdeck-query" 'core stop now'

step='a link in the place of a repository'
mkdir -p "$tmp/closed/data"
touch "$tmp/closed/config" "$tmp/closed/private" "$tmp/closed/data/private"
ln -s closed "$tmp/repo"
has "$(sh "$tmp/opsdeck-query" repository "$tmp/repo")" config
lacks "$(sh "$tmp/opsdeck-query" repository "$tmp/repo")" private
is "$(sh "$tmp/opsdeck-query" restic-data "$tmp/repo")" found
