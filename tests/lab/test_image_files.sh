#!/usr/bin/env bash
# What a container has written outside its mounts as it started outlasts an update.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

estate_make
keep_logins
run_case edited-image-file
run_case state-at-each-start
say "done"
