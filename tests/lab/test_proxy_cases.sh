#!/usr/bin/env bash
# An application that fails behind a proxy in a container is an alarm, and its update is rolled back.
#   test_proxy_cases.sh BUILD [CASE...]
#
# A case in proxies/ with a `project` is one of image_cases.sh. In the others, `before` succeeds, `later` breaks the application
# so that `after` succeeds, and then a row that matches `names` must be critical.
# shellcheck source=tests/lab/proxies.sh
. "$(dirname -- "$0")/proxies.sh" "$@"

names=("${@:2}")
[ $# -gt 1 ] || mapfile -t names < <(basename -s .yml "$lab_dir"/proxies/*.yml)

# shellcheck disable=SC2154 # read_case sets them
run_site_case() # NAME
{
	say "$1: $case_about"
	on_docker "remove_containers; docker network create front; $case_files; $case_then await $(printf %q "$case_before")" >/dev/null
	sweep
	estate_adopt
	sweep
	holds "$(summary)" '^ok' "before the fault"
	on_docker "$case_later; await $(printf %q "$case_after")" >/dev/null
	sweep
	matches "$(services | grep crit)" "$case_names" "the alarm ($(services))"
	say "$(summary)"
}

estate_make
keep_logins
for name in "${names[@]}"; do
	case_project=''
	eval "$(read_case "$name")"
	if [ -n "$case_project" ]; then run_case "$name"; else run_site_case "$name"; fi
done
say "done"
