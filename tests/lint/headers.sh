#!/bin/sh
# Every header compiles alone, opens with what it is, and is guarded. x.c includes x.h before all other headers, so
# the build shows that x.h compiles alone; a header without such a file is compiled here.
set -eu
here=$(pwd)
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
fail=0
for h in $(find src ui -name '*.h' | sort); do
	[ ! -f "${h%.h}.c" ] || continue
	# Included, since clang warns of unused inline functions in the file that it is given.
	printf '#include "%s"\n' "$h" |
		${CC:-cc} -D_GNU_SOURCE -std=c23 -Wall -Wextra -Werror -I"$here" -Isrc -I. -fsyntax-only -x c - ||
		{ echo "$h: does not compile alone"; fail=1; }
done
find src ui -name '*.[ch]' -exec awk '
function report(what) { print file ":" what; bad = 1 }
function finish() {
	if (file ~ /[.]h$/ && !guarded) report(" has no include guard")
}
FNR == 1 {
	finish()
	file = FILENAME
	guarded = first = 0
	own = file
	sub(/^src\//, "", own); sub(/[.]c$/, ".h", own)
	header = file; sub(/[.]c$/, ".h", header)
	if (file ~ /[.]h$/ && !/^\/\*/) report("1: says not what it is")
}
/^#ifndef OPSDECK_/ { guarded = 1 }
/^#include/ && !/"config[.]h"/ && !first++ && file ~ /[.]c$/ && $2 != "\"" own "\"" && (getline line < header) > 0 {
	report(" does not include " own " first")
}
END { finish(); exit bad }
' {} + || fail=1
exit $fail
