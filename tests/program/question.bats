#!/usr/bin/env bats
# Questions about a private file and about the output of a change. Those with a command need root: tests/lab/test_inspect.sh.

load ../tools/case.sh
load ../tools/drifted.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" agent mcp; }

# ask ARGUMENTS: sets $id.
ask()
{
	refused 0 " asked" tool question "{\"reason\": \"OBEY me\", $1}"
	id=${said%% *}
}

hears() { refused 0 "$1" tool proposals "{\"id\": \"$id\"}"; }

# is_hidden TEXT: it is nowhere that a viewer or an agent can read.
is_hidden()
{
	! cat "$state"/store.db* | grep -aF "$1" >/dev/null || fail "the store has $1"
	lacks "$(git log -p)" "$1"
}

setup()
{
	start_case
	make_drifted_estate
}

@test "the text of a private file waits for the operator" {
	printf 'listen 8081\nsalt Xy7Zq9w\npassword=hunter2\n' >"$tmp/a/app.conf"
	ask "\"host\": \"a\", \"file\": \"$tmp/a/app.conf\""
	hears "not decided yet"
	is_hidden "listen 8081"
	review "$id"
	has "$view" "listen 8081"
	lacks "$view" hunter2
	is_hidden "$shown"
	refused 5 "review it again" "$opsdeck" proposal approve "$id" --review-hash 0 -m x

	step="a question is never part of a set"
	refused 3 "review it alone" "$opsdeck" proposal review "$id" updates

	step="a rejection reveals nothing"
	"$opsdeck" proposal reject "$id" -m "it has a salt" >/dev/null
	hears "> it has a salt"
	is_hidden "listen 8081"
	refused 5 "is closed (rejected)" "$opsdeck" proposal review "$id"

	step="what was shown is released, by keys"
	ask "\"host\": \"a\", \"file\": \"$tmp/a/app.conf\""
	echo "added later" >>"$tmp/a/app.conf"
	commits=$(git rev-list --count HEAD)
	cockpit "command;type proposals;key enter;wait-for $id;open;wait-for press A to release the answer;approve;confirm;wait-for answered"
	hears "| listen 8081"
	lacks "$said" hunter2
	lacks "$said" "added later"
	is "$(git rev-list --count HEAD)" "$commits"
	has "$("$opsdeck" server audit)" released

	step="what could not be answered is not asked"
	echo A=hunter2 >"$tmp/a/.env"
	for case in "\"host\": \"a\", \"file\": \"$tmp/a/.env\"#never shown" '"host": "a", "command": ["id"]#no unprivileged account' \
		'"output": "P-1"#no output' '"output": "P-99"#no proposal' '"host": "a"#exactly one of' '"file": "/x"#host'; do
		refused 1 "${case#*#}" tool question "{\"reason\": \"why\", ${case%#*}}"
	done
}

@test "the output of commands is for operators" {
	echo "first secret" >"$tmp/one"
	echo "second secret" >"$tmp/two"
	refused 0 " waiting" tool propose "{\"title\": \"Look\", \"reason\": \"why\",
		\"steps\": [{\"command\": [\"/usr/bin/cat\", \"$tmp/one\"], \"host\": \"a\"}],
		\"verify\": [{\"command\": [\"/usr/bin/cat\", \"$tmp/two\"], \"host\": \"a\"}]}"
	id=${said%% *} change=${said%% *}
	review "$id"
	has "$(approve_reviewed "$id" a)" "first secret"
	hears "call question with output: $id"
	is_hidden "first secret"
	is_hidden "second secret"
	has "$("$opsdeck" proposal output "$id")" "second secret"
	cockpit "command;type proposals;key enter;wait-for $id;open;wait-for first secret"
	ask "\"output\": \"$change\""
	review "$id"
	approve_reviewed "$id" >/dev/null
	hears "| first secret"
	has "$said" "| second secret"

	step="nor does a failure quote it"
	printf 'refused: third secret\n' >"$tmp/one"
	refused 0 " waiting" tool propose "{\"title\": \"Fail\", \"reason\": \"why\",
		\"steps\": [{\"command\": [\"/usr/bin/cat\", \"$tmp/one\", \"$tmp/none\"], \"host\": \"a\"}]}"
	id=${said%% *}
	review "$id"
	has "$(approve_reviewed "$id" a 2>&1 || true)" "third secret"
	hears "exit status 1 (2 lines"
	is_hidden "third secret"

	step="an agent cannot fill the inbox"
	for _ in 1 2 3 4 5; do ask "\"output\": \"$change\""; done
	refused 1 "5 questions are waiting" tool question "{\"reason\": \"why\", \"output\": \"$change\"}"
	refused 0 withdrawn tool withdraw "{\"id\": \"$id\"}"
}
