# shellcheck shell=bash
# The same with Debian 13, which has restic 0.18 and borg 1.4.
# shellcheck source=tests/lab/tools/backup-test.sh
. "$lab_src/tools/backup-test.sh"
tool_suite=trixie
