#!/bin/sh
# Names lead somewhere: every check has a runbook, samples and expected findings; every theme has a colour
# for every role; every mutation fits the code, and its test exists.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
fail=0
bad() { echo "$*"; fail=1; }

# ---- checks; `opsdeck check lint` sees the rest ----
for dir in checks/*/; do
	name=${dir#checks/} name=${name%/}
	[ -f "${dir}check.yml" ] || bad "${dir}check.yml is missing"
	[ -s "runbooks/$name.md" ] || bad "runbooks/$name.md is missing"
	[ "$name" != reachable ] || continue # judged from the connection: there is no sample of it
	[ ! -s "${dir}samples.yml" ] || continue
	for made in samples expected; do
		set -- "$dir$made"/*
		[ -e "$1" ] || bad "$dir$made is empty"
	done
done

# ---- themes ----
if [ -f ui/term/role.h ]; then
	roles=$(sed -n 's/^[ \t]*X([A-Z_]*, "\([a-z-]*\)".*/\1/p' ui/term/role.h)
	[ -n "$roles" ] || bad "ui/term/role.h: no roles found"
	for theme in themes/*.yml; do
		[ -f "$theme" ] || { bad "themes/ holds no theme"; continue; }
		grep -qx "name: $(basename "$theme" .yml)" "$theme" || bad "$theme: its name is not that of the file"
		has=$(sed -n 's/^ *\([a-z-]*\):.*/\1/p' "$theme")
		for role in $(printf '%s\n' "$roles" | grep -vxF "$has"); do
			bad "$theme: role $role is missing"
		done
	done
fi

# ---- mutations ----
[ ! -d tests/mutations ] || find tests/mutations -name '*.mutation' -exec tests/mutations/remove --try . {} + || fail=1
exit $fail
