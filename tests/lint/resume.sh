#!/bin/sh
# tests/run does not repeat what has passed on the same source tree, and repeats everything else.
# It runs here in a small tree, whose tests only log their names.
set -eu
tests=$(cd "$(dirname "$0")/.." && pwd)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
mkdir "$tmp/tree"
cd "$tmp/tree"

script() { # FILE CODE
	printf '#!/bin/sh\n%s\n' "$2" >"$1"
	chmod +x "$1"
}

# expect WHEN STATUS RAN [PART]: run the part, and compare its exit status and the names of all that ran.
expect() {
	status=0
	: >../ran
	tests/run "${4:-tools}" >../output 2>&1 || status=$?
	ran=$(sort ../ran | xargs)
	if [ "$status: $ran" != "$2: $3" ]; then
		cat ../output
		echo "$1: expected '$2: $3', but got '$status: $ran'"
		exit 1
	fi
}

git init -q
mkdir -p tests/tools tests/lab/tools
cp "$tests/run" "$tests/each" tests
cp "$tests/tools/tree_id" tests/tools
echo '/build*/' >.gitignore
echo one >source
touch tests/lab/tools/a.sh tests/lab/tools/b.sh
script tests/packages true
script tests/build 'echo build >>../ran'
script tests/lab/bare 'echo bare >>../ran; . ../action'
# shellcheck disable=SC2016 # code for that script
script tests/lab/tool_host 'echo "${2%.sh}" >>../ran; [ "$2" = a.sh ] || . ../action'
git add .

echo 'exit 1' >../action
expect "the first run" 1 'a b build'
expect "the first run" 1 bare bare
echo 'exit 77' >../action
expect "after a failure" 0 'b build'
echo true >../action
expect "after a skipped test" 0 'b build'
expect "after a success" 0 build
expect "after a failure" 0 bare bare
expect "after a success" 0 '' bare

for change in 'echo two >source' 'echo one >source' 'touch new' 'rm source' 'export OPSDECK_LAB_SUITE=other'; do
	eval "$change"
	expect "after $change" 0 'a b build'
done
expect "after a change" 0 bare bare

echo one >source
echo 'echo two >source; echo one >source' >../action
expect "with an edit that is undone during the run" 1 'a b build'
echo true >../action
expect "after that edit" 0 'a b build'

rm -rf .git
expect "without git" 0 'a b build'
expect "without git, again" 0 'a b build'
expect "with an unknown part" 2 '' nothing
