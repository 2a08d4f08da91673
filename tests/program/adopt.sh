#!/bin/sh
# Adopting shows what is the same on several hosts once, and can take one file and leave the one beside it.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

box=$tmp/box
mkdir "$box" "$tmp/data/checks"
cp -R "$src/checks/files" "$tmp/data/checks"
echo hello >"$box/motd"
echo soon >"$box/gone"
"$opsdeck" init "$tmp/ops" >/dev/null
cd "$tmp/ops"
{
	printf 'estate: test\nhosts:\n'
	for host in a b c; do echo "  $host: {transport: local, tags: [sandbox], sandbox: $box}"; done
} >fleet.yml
echo "rules: []" >policy.yml
git commit -qam "fleet: three alike"

step="identical references"
adopt >/dev/null
has "$view" "the same on b, c"
has "$view" "9 reference files"
lacks "$view" refs/b/
[ "$(git show "HEAD:refs/c/files$box/motd")" = hello ] || fail "c has no reference"

step="one file"
mkdir "$box/new"
echo wanted >"$box/new/mine"
echo evil >"$box/new/intruder"
echo defaced >"$box/motd"
rm "$box/gone"
adopt --path "$box/new/mine" >/dev/null
lacks "$view" intruder
lacks "$view" defaced
adopt --path "$box/gone" >/dev/null
"$opsdeck" sweep >/dev/null
view=$("$opsdeck" diff b files)
has "$view" "+ | evil"
has "$view" "+ | defaced"
lacks "$view" wanted
lacks "$view" soon
refused 4 "covers /nowhere" "$opsdeck" adopt --path /nowhere

step="different changes"
adopt --host a --path "$box/motd" >/dev/null
echo again >"$box/motd"
adopt --path "$box/motd" >/dev/null
has "$view" -hello
has "$view" -defaced
has "$view" "the same on c"

step="only what has no reference"
view=$(perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die; print $s shift, "\n";
	while (<$s>) { print and last if /"id":1/ }' "$tmp"/.local/state/opsdeck/*/sock \
	'{"id":1,"request":"adopt","args":{"preview":true,"missing":true,"hosts":["a"]}}')
has "$view" '"paths":[]'
