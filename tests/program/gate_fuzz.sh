#!/bin/sh
# Fuzzes the gate with a few fixed inputs. For more: tests/fuzz/run gate SECONDS
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"
# shellcheck source=tests/tools/gate.sh
. "$src/tests/tools/gate.sh"

"$opsdeck" host sudoers home --script --worktree | sh || fail 'the installer'
copy_runner "$tmp/runner"
"$opsdeck" server stop

step='an invalid request runs nothing'
python3 "$src/tests/fuzz/gate.py" "$tmp" "$@" || fail 'see above'
