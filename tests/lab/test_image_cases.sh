#!/usr/bin/env bash
# An update of an untidy Compose project leaves its data, settings and neighbours intact, or is held back.
#   test_image_cases.sh BUILD [CASE...]
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

names=("${@:2}")
[ $# -gt 1 ] || mapfile -t names < <(basename -s .yml "$lab_dir"/images/*.yml)

estate_make
keep_logins
for name in "${names[@]}"; do
	run_case "$name"
done
say "done"
