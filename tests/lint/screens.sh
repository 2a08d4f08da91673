#!/bin/sh
# tests/screens/INDEX names only tests that exist, and every screen script.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}/tests/screens"
fail=0
bad() { echo "tests/screens/INDEX: $*"; fail=1; }

if grep -nvE '^(#.*|.+ -> [^ ].*|)$' INDEX; then
	bad "write a feature as 'what it does -> FILE...'"
fi
named=$(sed -n 's/^[^#].* -> //p' INDEX | tr ' ' '\n' | sort -u)
for file in $named; do
	[ -f "$file" ] || bad "$file does not exist"
done
for script in $(printf '%s\n' *.script | grep -vxF "$named"); do
	bad "say which features $script uses"
done
exit $fail
