#!/bin/sh
# new_files.sh accepts the project's idioms and the exempt files, and names a fault in a new file of each language.
set -eu
top=$(cd "$(dirname "$0")/../.." && pwd)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cd "$tmp"
mkdir -p src/base examples tests/lint tests/lab
cp "$top/.clang-tidy" "$top/.perlcriticrc" "$top/.flake8" .
cp "$top/src/base/cleanup.h" "$top/src/base/mem.h" src/base

run() { OPSDECK_SRCDIR=$tmp sh "$top/tests/lint/new_files.sh" >out 2>&1; }
fail() {
	echo "$*; it printed:"
	cat out
	exit 1
}
has() { grep -q -- "$1" out || fail "missed: $1"; }

cat >src/good.c <<'END'
#include "base/mem.h"

char *greeting(const char *name)
{
	CLEANUP_FREE char *text = xasprintf("hello %s", name);
	return *name ? TAKE(text) : NULL;
}
END
echo 'sub mode { 0644 }' >src/part.pl
printf 'def same(x):\n    return x\n' >tests/untyped.py
echo 'int f(int a) { return a == a; }' >src/old.c
echo src/old.c >tests/lint/exempt.txt
run || { [ $? != 77 ] || { cat out; exit 77; }; fail "fails on a clean tree"; }

cp src/old.c tests/new.c
echo 'static inline int f(void) { int a; return a; }' >src/new.h
printf '#!/usr/bin/perl\nprint 1;\n' >examples/program
# shellcheck disable=SC2016 # meant for the file
echo 'sub f { open my $file, shift or die }' >src/new.pl
printf '#!/usr/bin/python3\nimport os\n' >tests/program
cp tests/untyped.py src/new.py
# shellcheck disable=SC2016 # meant for the file
echo 'f() { rm $1/x; }' >tests/lab/library.sh
echo src/gone.c >>tests/lint/exempt.txt
! run || fail "passes with faults"
has 'tests/new.c:1:.*misc-redundant-expression'
has 'src/new.h:1:.*uninitialized'
has 'examples/program:2:.*RequireUseStrict'
has 'src/new.pl:1:.*ProhibitTwoArgOpen'
has 'tests/program:2:.*F401'
has 'src/new.py:1:.*no-untyped-def'
has SC2086
has 'src/gone.c is gone'
! grep -q src/old.c out || fail "lints an exempt file"
