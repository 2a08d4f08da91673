#!/bin/sh
# A shipped step calls only those functions of the runner that opsdeck-step(5) documents.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
exec /usr/bin/python3 tests/lint/step_functions.py
