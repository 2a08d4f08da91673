#!/bin/sh
# No two source files call each other, not even through others: reads the symbols of the built objects.
# Tables of functions (a view, a subcommand, a transport) may point anywhere; that is what they are for.
set -eu
command -v nm >/dev/null 2>&1 || { echo "nm is missing (Debian package: binutils)"; exit 77; }
# Objects of sources that are gone may still lie in the build directory.
objects=$(find src ui -name '*.o' 2>/dev/null | sort | while read -r o; do
	source=$(printf '%s\n' "${o%.o}.c" | sed 's|lib[a-z]*_a-||')
	if [ -f "${OPSDECK_SRCDIR:-.}/$source" ]; then echo "$o"; fi
done)
[ -n "$objects" ] || { echo "no objects below src and ui: build first"; exit 77; }

# shellcheck disable=SC2086
edges=$(nm -AP $objects | awk '
BEGIN { n = 0 }
{
	file = $1; sub(/:$/, "", file); sub(/\.o$/, "", file); sub(/lib[a-z]*_a-/, "", file)
	if ($3 == "T") home[$2] = file
	if ($3 == "U") { from[n] = file; name[n++] = $2 }
}
END {
	for (i = 0; i < n; i++)
		if (name[i] in home && home[name[i]] != from[i]) print from[i], home[name[i]]
}' | sort -u)
if ! cycles=$(printf '%s\n' "$edges" | tsort 2>&1 >/dev/null); then
	printf 'files that call each other in a circle:\n%s\n' "$(printf '%s\n' "$cycles" | sed -n 's/^tsort: \([^ ]*\/.*\)$/  \1.c/p' | sort -u)"
	exit 1
fi
