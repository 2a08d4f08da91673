#!/bin/sh
# A shipped step prints facts for its review, and no sentences. Its YAML declares each, and none in vain.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

if grep -nE "['\"/](note|warn|estimate|rollback) " steps/*.sh src/host/runner/*.sh; then
	echo "print a fact, and word it in the step type's YAML: see FACTS in opsdeck-step(5)"
	exit 1
fi
exec /usr/bin/python3 tests/lint/facts.py
