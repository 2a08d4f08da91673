#!/bin/sh
# The table in ARCHITECTURE.md is true: each folder of src/ and ui/ has a row and a door, has at most 25 files, and
# includes and calls only the folders above it. Tables of functions may point anywhere; that is what they are for.
set -eu
objects=$(find src ui -name '*.o' 2>/dev/null | sort)
# shellcheck disable=SC2086
symbols=$([ -z "$objects" ] || ! command -v nm >/dev/null || nm -AP $objects | awk '$3 == "T" || $3 == "U"')
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

{
	# shellcheck disable=SC2016 # backticks of Markdown
	sed -n 's/^| `\(\(src\|ui\)\/[^`]*\)` |.*| `\([^`]*\)` |$/row \1 \3/p' ARCHITECTURE.md
	find src ui -name '*.[ch]' ! -path src/main.c | sort | sed 's/^/file /'
	grep -rn '^#include "' src ui --include='*.[ch]' | sed 's/^\([^:]*\):\([0-9]*\):#include "\([^"]*\)".*/include \1 \2 \3/'
	printf '%s\n' "$symbols" | sed 's/lib[a-z]*_a-//; s/^\([^:]*\)\.o: /symbol \1.c /'
} | awk '
function folder(f) { sub(/[^\/]*$/, "", f); return f }
function top(f) { sub(/\/.*/, "/", f); return f }
function complain(text) { print text; bad = 1 }
function is_below(from, to) { return folder(from) in rank && folder(to) in rank && rank[folder(to)] > rank[folder(from)] }
$1 == "row" { rank[$2] = ++rows; if ((getline line <($2 $3)) < 0) complain($2 ": its door " $3 " is missing") }
$1 == "file" { exists[$2]; if ($2 ~ /^src\//) tops[top(substr($2, 5))]; count[folder($2)]++ }
$1 == "include" && is_below($2, $4 ~ /^ui\// ? $4 : "src/" $4) { complain($2 ":" $3 ": may not include \"" $4 "\"") }
$1 == "include" && $2 ~ /^src\// && top($4) in tops && top(substr($2, 5)) != top($4) { uses[top(substr($2, 5)), top($4)] }
# Objects of sources that are gone may still lie in the build folder.
$1 == "symbol" && $2 in exists && $4 == "T" { home[$3] = $2 }
$1 == "symbol" && $2 in exists && $4 == "U" { caller[++calls] = $2; callee[calls] = $3 }
END {
	for (i = 1; i <= calls; i++)
		if (callee[i] in home && is_below(caller[i], home[callee[i]]))
			complain(caller[i] ": may not call " callee[i] " of " home[callee[i]])
	for (via in tops) for (a in tops) for (b in tops)
		if ((a, via) in uses && (via, b) in uses) uses[a, b]
	for (a in tops)
		if ((a, a) in uses) complain("src/" a ": with its subfolders, it is part of a circle")
	for (f in count) {
		if (!(f in rank)) complain(f ": add its row to ARCHITECTURE.md")
		if (count[f] > 25) complain(f ": " count[f] " files, 25 at the most")
	}
	exit bad
}'
