#!/bin/sh
# With pipefail, a pipe into a command that stops reading early fails at random, whenever the writer gets SIGPIPE.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

# shellcheck disable=SC2046 # words
if grep -nE '[^|]\| *(grep +-[a-zA-Z]*q|head )' tests/lab/*.sh $(grep -rlI '^\s*set .*pipefail' quickstart tests); then
	echo "read all of the input: use grep ... >/dev/null, or sed -n 1p"
	exit 1
fi
