#!/bin/sh
# The lints see what they are for: in a small tree that they like, one wrong thing is planted at a
# time, and the lint has to name it.
set -eu
lints=$(cd "$(dirname "$0")" && pwd)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail=0

# A tree with nothing wrong.
fresh() {
	rm -rf "$tmp/t"
	mkdir -p "$tmp/t/src/base" "$tmp/t/src/server/change" "$tmp/t/src/server/sweep" "$tmp/t/src/cli/commands/show" "$tmp/t/ui/term" "$tmp/t/man" "$tmp/t/tests/unit" \
		"$tmp/t/checks/disk/samples" "$tmp/t/checks/disk/expected" "$tmp/t/runbooks" "$tmp/t/themes"
	cd "$tmp/t"
	header src/base/err.h ERR 'struct err;'
	header src/server/change/decide.h DECIDE '#include "base/err.h"'
	header src/server/change/apply.h APPLY '#include "base/err.h"'
	# shellcheck disable=SC1003 # a backslash, no quote
	header ui/term/role.h ROLE 'struct role;' '#define ROLES(X) \' '	X(TEXT, "text") \' '	X(DIM, "dim")'
	printf '#include "server/change/apply.h"\n#include "base/err.h"\n' >src/server/change/apply.c
	echo '#include "server/change/decide.h"' >src/server/change/decide.c
	printf '\t.name = "sweep",\n\t.args = "",\n' >src/cli/commands/show/sweep.c
	# shellcheck disable=SC2016 # backticks of Markdown
	printf '| `%s` | x |\n' src/base/ ui/ src/server/ src/cli/ >ARCHITECTURE.md
	printf 'name: dark\ntext: 1\ndim: 2\n' >themes/dark.yml
	echo 'title: Disk' >checks/disk/check.yml
	echo x | tee checks/disk/samples/a checks/disk/expected/a >runbooks/disk.md
	printf '#!/bin/sh\necho hello\n' >tests/run
	printf '#!/bin/sh\necho hello\n' >quickstart
}
header() {
	file=$1 guard=OPSDECK_$2
	shift 2
	{
		printf '/* What it is; what it refuses to know. */\n#ifndef %s\n#define %s\n' "$guard" "$guard"
		printf '%s\n' "$@"
		echo '#endif'
	} >"$file"
}

run() { OPSDECK_SRCDIR=$tmp/t sh "$lints/$1" >"$tmp/out" 2>&1; }
clean() {
	fresh
	run "$1" || [ $? = 77 ] || { echo "$1: fails on a clean tree:"; cat "$tmp/out"; fail=1; }
}
# finds LINT WORDS: the lint fails on the tree as it stands, and says so in these words.
finds() {
	rc=0
	run "$1" || rc=$?
	if [ $rc = 77 ]; then
		:
	elif [ $rc = 0 ] || ! grep -qF -- "$2" "$tmp/out"; then
		echo "$1: missed: $2"
		cat "$tmp/out"
		fail=1
	fi
	fresh
}

for lint in banned.sh layers.sh headers.sh includes.sh shell.sh sizes.sh closed_world.sh; do
	clean $lint
done

echo 'int f(char *a) { strcpy(a, "x"); return 0; }' >src/server/change/bad.c
finds banned.sh 'src/server/change/bad.c:1: banned: '
echo 'void *f(void) { return malloc(1); }' >src/server/change/bad.c
finds banned.sh 'raw allocation outside src/base'

header src/server/change/bad.h BAD 'struct a { size_t n; };'
finds headers.sh 'src/server/change/bad.h: does not compile alone'
printf '#include "base/err.h"\n#include "server/change/decide.h"\n' >src/server/change/decide.c
finds headers.sh 'src/server/change/decide.c: does not include server/change/decide.h first'
sed -i 1d src/base/err.h
finds headers.sh 'src/base/err.h:1: says not what it is'
sed -i '/OPSDECK/d; /#endif/d' src/base/err.h
finds headers.sh 'src/base/err.h: has no include guard'

echo '#include "server/change/decide.h"' >src/base/bad.c
finds layers.sh 'src/base/bad.c:1: may not include "server/change/decide.h"'
mkdir src/more && echo 'int x;' >src/more/bad.c
finds layers.sh 'src/more/: add its row'
if command -v nm >/dev/null 2>&1; then
	echo 'int high(void); int low(void); int low(void) { return high(); }' >src/base/low.c
	echo 'int high(void); int high(void) { return 1; }' >src/server/change/high.c
	for f in src/base/low src/server/change/high; do ${CC:-cc} -c $f.c -o $f.o; done
	finds layers.sh 'src/base/low.c: may not call high'
fi

echo '#include "io/git/repo.h"' >ui/term/canvas.c
finds includes.sh 'a client may not include that'
echo '#include <sqlite3.h>' >src/server/change/bad.c
finds includes.sh '<sqlite3.h> may stand in src/io/db/* only'
echo '#include <ncursesw/curses.h>' >ui/term/canvas.c
finds includes.sh '<ncursesw/curses.h> may stand in ui/term/ncurses* only'
header src/base/one.h ONE '#include "base/two.h"'
header src/base/two.h TWO '#include "base/one.h"'
finds includes.sh 'include cycle:'

# shellcheck disable=SC2016 # meant for the file
printf '#!/bin/sh\nrm $1/x\n' >tests/run
finds shell.sh SC2086

mkdir -p tests/lab
echo 'known=1' >tests/lab/common.sh
# shellcheck disable=SC2016 # meant for the file
printf '#!/bin/bash\necho "$known $misspelt"\n' >tests/lab/test_x.sh
finds shell.sh 'misspelt is referenced but not assigned'

mkdir -p steps
echo 'apply: reboot' >steps/bad.yml
finds shell.sh 'steps/bad.yml:1:apply'

mkdir -p checks/bad
echo 'run: [/bin/sh, -ec, reboot]' >checks/bad/check.yml
finds shell.sh 'checks/bad/check.yml:1:run'

{ echo 'int f(void)'; echo '{'; seq 61 | sed 's/.*/	g();/'; echo '}'; } >src/server/change/bad.c
finds sizes.sh 'src/server/change/bad.c:2: f has 61 lines'
seq 601 | sed 's|.*|/* x */|' >src/server/change/bad.c
finds sizes.sh 'src/server/change/bad.c: 601 lines'

rm runbooks/disk.md
finds closed_world.sh 'runbooks/disk.md is missing'
rm checks/disk/samples/a
finds closed_world.sh 'checks/disk/samples is empty'
rm checks/disk/expected/a
finds closed_world.sh 'checks/disk/expected is empty'
echo 'text: 1' >themes/light.yml
finds closed_world.sh 'themes/light.yml: role dim is missing'
mkdir -p tests/mutations steps
cp "$lints/../mutations/remove" tests/mutations
printf 'What it guards.\n\ntest: tests/run: hello\n- gone();\n' >tests/mutations/x.mutation
finds closed_world.sh 'this text is no longer in src/, ui/ or steps/: gone();'

: >"$tmp/empty.c"
if command -v nm >/dev/null 2>&1; then
	mkdir -p "$tmp/calls/src/a"
	echo 'int two(void); int one(void); int one(void) { return two(); }' >"$tmp/calls/src/a/one.c"
	echo 'int two(void); int one(void); int two(void) { return one(); }' >"$tmp/calls/src/a/two.c"
	(cd "$tmp/calls/src/a" && ${CC:-cc} -c one.c two.c)
	if (cd "$tmp/calls" && sh "$lints/calls.sh" >/dev/null); then
		echo "calls.sh: missed two files that call each other"
		fail=1
	fi
	echo 'int initscr(void); int f(void); int f(void) { return initscr(); }' >"$tmp/bad.c"
	(cd "$tmp" && ${CC:-cc} -c bad.c && ar cr libbad.a bad.o && ${CC:-cc} -c empty.c && ar cr libgood.a empty.o)
	if sh "$lints/core_links.sh" "$tmp/libbad.a" >/dev/null; then
		echo "core_links.sh: missed ncurses"
		fail=1
	fi
	sh "$lints/core_links.sh" "$tmp/libgood.a" || { echo "core_links.sh: fails on a clean library"; fail=1; }
fi
exit $fail
