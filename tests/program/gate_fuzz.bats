#!/usr/bin/env bats
# Fuzzes the gate with a few fixed inputs. For more: tests/fuzz/run gate SECONDS

load ../tools/case.sh
load ../tools/gate.sh

setup()
{
	start_case
	make_gate_estate

	"$opsdeck" host sudoers home --script --worktree | sh || fail 'the installer'
	copy_runner "$tmp/runner"
	"$opsdeck" server stop
}

@test "an invalid request runs nothing" {
	# shellcheck disable=SC2086 # words
	python3 "$src/tests/fuzz/gate.py" "$tmp" ${GATE_FUZZ_ARGUMENTS-} || fail 'see above'
}
