#!/usr/bin/env bats
# opsdeck-query runs curl as root, so it accepts no config file that another account can change.

load ../tools/case.sh

setup()
{
	start_case

	cat "$src/src/host/is_trusted.sh" "$src/src/host/opsdeck-query.sh" >"$tmp/opsdeck-query"
}

@test "a config file that others can replace is refused" {
	mkdir -m 0777 "$tmp/open"
	echo "trace = $tmp/written" >"$tmp/open/config"
	for config in "$tmp/open/config" config; do
		refused 126 'must belong to root' sh "$tmp/opsdeck-query" http root "$config" http://127.0.0.1:1
	done
}

@test "a command instead of a query is refused" {
	refused 125 'unknown query' sh "$tmp/opsdeck-query" 'core stop now'
}

@test "a link in the place of a repository reveals no names" {
	mkdir -p "$tmp/closed/data"
	touch "$tmp/closed/config" "$tmp/closed/private" "$tmp/closed/data/private"
	ln -s closed "$tmp/repo"
	has "$(sh "$tmp/opsdeck-query" repository "$tmp/repo")" config
	lacks "$(sh "$tmp/opsdeck-query" repository "$tmp/repo")" private
	is "$(sh "$tmp/opsdeck-query" restic-data "$tmp/repo")" found
}
