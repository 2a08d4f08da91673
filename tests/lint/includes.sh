#!/bin/sh
# What clients may include, foreign headers in their one directory only, and no include cycle
# between modules. Reads the sources as text; prints FILE:LINE: what is wrong.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

files=$(find src ui -name '*.c' -o -name '*.h' | sort)
fail=0

# ---- clients reach hosts and git only through the server, and the cockpit uses only the main headers of the store ----
if grep -rn '^#include "io/' src ui | grep -E '^(ui|src/client|src/cli/console)/' ||
	grep -rn '^#include "store/' ui | grep -vE '"store/(read|write|past|changes/audit)\.h"'; then
	echo "a client may not include that"
	fail=1
fi

# ---- a library header stands in its one directory only ----
# shellcheck disable=SC2086
awk '
BEGIN {
	home["curses.h"] = home["ncurses.h"] = home["term.h"] = "^ui/term/ncurses"
	home["git2.h"] = "^src/(io/git/|base/codec/diff)"
	home["sqlite3.h"] = "^src/io/db/"
	home["libssh2.h"] = home["libssh2_sftp.h"] = "^src/io/ssh/"
	home["curl.h"] = "^src/io/http"
	home["libpq-fe.h"] = "^src/io/pg"
	home["jq.h"] = home["jv.h"] = "^src/judge/jq/"
	home["jansson.h"] = "^src/base/codec/json"
	home["yaml.h"] = "^src/base/codec/yaml"
	home["expat.h"] = "^src/base/codec/xml"
	home["md4c.h"] = "^src/base/codec/markdown"
	home["utf8proc.h"] = "^src/base/safe"
	home["seccomp.h"] = "^src/judge/worker/sandbox"
}
/^[ \t]*#[ \t]*include[ \t]*</ {
	inc = $0; sub(/^[^<]*</, "", inc); sub(/>.*/, "", inc)
	dir = inc; sub(/\/.*/, "", dir)
	base = inc; sub(/.*\//, "", base)
	want = dir == "openssl" ? "^src/base/hash" : base in home ? home[base] : ""
	if (want != "" && FILENAME !~ want) {
		printf "%s:%d: <%s> may stand in %s* only\n", FILENAME, FNR, inc, substr(want, 2); bad = 1
	}
}
END { exit bad }
' $files || fail=1

# ---- no cycle between modules: x.c and x.h are one module ----
# A file may include the main header of its directory, and a part of a module (x_more) the module's header.
# shellcheck disable=SC2086
edges=$(awk '
function is_main_header(from, to,   n, p) { sub(/[^\/]*$/, "", from); n = split(from, p, "/"); return to == from p[n - 1] }
function module(f) { sub(/^src\//, "", f); sub(/\.[ch]$/, "", f); return f }
/^[ \t]*#[ \t]*include[ \t]*"/ {
	inc = $0; sub(/^[^"]*"/, "", inc); sub(/".*/, "", inc)
	from = module(FILENAME); to = module(inc)
	if (inc == "config.h" || from == to || index(from, to "_") == 1) next
	if (is_main_header(from, to)) next
	print from, to
}' $files)
if ! cycles=$(printf '%s\n' "$edges" | tsort 2>&1 >/dev/null); then
	printf 'include cycle: %s\n' "$(printf '%s' "$cycles" | sed 's/^tsort: //; s/-: input contains a loop:/ /' | tr '\n' ' ')"
	fail=1
fi

# ---- those exceptions do not let two modules with a .c file each include one another ----
# shellcheck disable=SC2086
awk -F '"' '
function module(f) { sub(/^src\//, "", f); sub(/\.[ch]$/, "", f); return f }
FNR == 1 && FILENAME ~ /\.c$/ { has_code[module(FILENAME)] }
/^#include "/ { includes[module(FILENAME), module($2)] }
END {
	for (pair in includes) {
		split(pair, m, SUBSEP)
		if (m[1] < m[2] && m[1] in has_code && m[2] in has_code && (m[2], m[1]) in includes) {
			printf "%s and %s include each other\n", m[1], m[2]; bad = 1
		}
	}
	exit bad
}' $files || fail=1

exit $fail
