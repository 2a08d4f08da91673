#!/usr/bin/env bash
# The shortest story of a Compose update: one that is rolled back with its data, one that is kept, and one that is held back.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

estate_make
keep_logins
run_case rollback-with-share
run_case two-files-one-directory
run_case data-in-container
say "done"
