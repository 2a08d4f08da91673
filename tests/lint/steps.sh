#!/bin/sh
# A shipped step prints facts, and no sentences. Its YAML declares each, and none in vain. It calls only
# those functions of the runner that opsdeck-step(5) documents.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
exec /usr/bin/python3 tests/lint/steps.py
