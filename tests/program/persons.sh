#!/bin/sh
# Who approved a change, and whose words the reason is, as the commit says it: with the real program as
# a server for several users. Never sleeps.
set -eu
[ "$(id -u)" = 0 ] || { echo "needs root, to be several users"; exit 77; }
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

mkdir "$tmp/state"
server=
clean_up() { [ -z "$server" ] || kill "$server"; wait; }

as() # UID ARGUMENT...: opsdeck as that user
{
	uid=$1
	shift
	setpriv --reuid "$uid" --regid "$uid" --clear-groups "$tmp/opsdeck" --config "$tmp/serve.yml" "$@"
}
propose() # UID NAME [ARGUMENT...]: propose a note, which needs no login on a host
{
	uid=$1 name=$2
	shift 2
	as "$uid" propose "$@" - <<END | sed 's/ .*//'
title: put $name
rationale: the test wants it
steps:
  - {reference: memory/$name.md, content: "$name\n"}
END
}
approve() # UID ID RATIONALE
{
	text=$(as "$1" review "$2") || fail "review $2"
	as "$1" review "$2" --approve --plan "$(printf '%s\n' "$text" | sed -n '/^state/,$p' | field plan)" \
		--shown "$(printf '%s\n' "$text" | field shown)" --rationale "$3" --typed references
}
trailers() { git log -1 --format="%(trailers:key=$1,valueonly,separator=%x2C)"; }

chmod 755 "$tmp"
cp "$opsdeck" "$tmp/opsdeck" # the build folder may be closed to others
git config --global user.name server
git config --global user.email server@example.net
cd "$tmp"
"$opsdeck" init ops >/dev/null
cd ops
printf 'rules:\n  - {name: all, action: two-person}\n' >policy.yml
git commit -qam "two persons approve everything"
cat >"$tmp/serve.yml" <<END
repo: $tmp/ops
state: $tmp/state
socket: $tmp/sock
roles: {operators: [1501, 1502, 1503], agents: [1600]}
END
mkfifo "$tmp/ready"
"$opsdeck" serve --on-demand --config "$tmp/serve.yml" --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
server=$!
is "$(cat "$tmp/ready")" ready
chmod 666 "$tmp/sock" # for other users

step="an agent's proposal needs two operators, and both stand in the commit"
id=$(propose 1600 one)
has "$(approve 1501 "$id" "first reason")" "approved by 1501; a second person must approve it too"
has "$("$opsdeck" --config "$tmp/serve.yml" proposals --json)" "approved by 1501"
has "$(approve 1501 "$id" "again")" "a second person must approve it too"
[ ! -e memory/one.md ] || fail "applied with one approval"
has "$(approve 1502 "$id" "second reason")" committed
is "$(trailers Approved-by)" 1501,1502
has "$(git grep -h "" HEAD -- "changes/*/$id.yml")" "rationale: again"
has "$(git log -1 --format=%B)" "second reason"

step="an operator's own proposal needs one other person"
id=$(propose 1501 two)
refused 3 "the proposer cannot approve it" approve 1501 "$id" mine
has "$(approve 1502 "$id" "seen it")" committed
is "$(trailers Proposed-by)" 1501
is "$(trailers Approved-by)" 1502

step="an agent with an operator's uid does not count as a person"
id=$(propose 1501 three --agent luna)
has "$(approve 1502 "$id" "fine")" "a second person must approve it too"
has "$(approve 1503 "$id" "fine")" committed

step="the commit says whose words the reason is"
is "$(trailers Rationale-by)" ""
printf 'rules:\n  - {name: all, action: approve}\n' >policy.yml
git commit -qam "one person is enough"
as 1501 accept --tip "$(git rev-parse HEAD)" --shown "$(as 1501 incoming | field shown)" >/dev/null
id=$(propose 1600 four)
has "$(approve 1501 "$id" .)" committed
has "$(git log -1 --format=%B)" "the test wants it"
is "$(trailers Rationale-by)" 1600
id=$(propose 1600 five)
has "$(approve 1501 "$id" "the  test wants it")" committed
is "$(trailers Rationale-by)" 1600
id=$(propose 1600 six)
has "$(approve 1501 "$id" "As luna says: the test wants it. I looked.")" committed
is "$(trailers Rationale-by)" "1600, 1501"
id=$(propose 1501 seven)
has "$(approve 1501 "$id" .)" committed
is "$(trailers Rationale-by)" ""
echo "persons: passed"
