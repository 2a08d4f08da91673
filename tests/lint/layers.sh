#!/bin/sh
# Each directory of src/, and ui/, has a row in ARCHITECTURE.md, and includes and calls only the
# directories above it in that table. A call through a function pointer may go anywhere.
set -eu
objects=$(find src ui -name '*.o' 2>/dev/null | sort)
# shellcheck disable=SC2086
symbols=$([ -z "$objects" ] || ! command -v nm >/dev/null || nm -AP $objects | awk '$3 == "T" || $3 == "U"')
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

{
	# shellcheck disable=SC2016 # backticks of Markdown
	sed -n 's/^| `\(src\/[a-z]*\/\|ui\/\)` |.*/row \1/p' ARCHITECTURE.md
	find src ui -name '*.[ch]' ! -path src/main.c | sort | sed 's/^/file /'
	grep -rn '^#include "' src ui --include='*.[ch]' | sed 's/^\([^:]*\):\([0-9]*\):#include "\([^"]*\)".*/include \1 \2 \3/'
	printf '%s\n' "$symbols" | sed 's/lib[a-z]*_a-//; s/^\([^:]*\)\.o: /symbol \1.c /'
} | awk '
function layer(f) { return match(f, /^(src\/[^\/]*|ui)\//) ? substr(f, 1, RLENGTH) : "" }
function complain(text) { print text; bad = 1 }
function is_below(from, to) { return layer(from) in rank && layer(to) in rank && rank[layer(to)] > rank[layer(from)] }
$1 == "row" { rank[$2] = ++rows }
$1 == "file" { exists[$2]; layers[layer($2)] }
$1 == "include" && is_below($2, $4 ~ /^ui\// ? $4 : "src/" $4) { complain($2 ":" $3 ": may not include \"" $4 "\"") }
# The build directory may still have the objects of deleted sources.
$1 == "symbol" && $2 in exists && $4 == "T" { home[$3] = $2 }
$1 == "symbol" && $2 in exists && $4 == "U" { caller[++calls] = $2; callee[calls] = $3 }
END {
	for (i = 1; i <= calls; i++)
		if (callee[i] in home && is_below(caller[i], home[callee[i]]))
			complain(caller[i] ": may not call " callee[i] " of " home[callee[i]])
	for (name in layers)
		if (!(name in rank)) complain(name ": add its row to ARCHITECTURE.md")
	exit bad
}'
