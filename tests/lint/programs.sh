#!/bin/sh
# No word of a step becomes part of a program for sed, awk or eval. Whoever proposes chooses these words, and sed can
# run commands.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

if grep -nE '\b(sed|awk|eval)( +-[a-zA-Z]+)* +"([^"]*[^\\"])?\$[{]?(object|name|parent|p_[a-z])' steps/*; then
	echo "pass it as a variable, as with awk -v"
	exit 1
fi
