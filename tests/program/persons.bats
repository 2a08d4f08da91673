#!/usr/bin/env bats
# Who approved a change, and whose words the reason is, as the commit says it: with the real program as
# a server for several users. Never sleeps.

load ../tools/case.sh

clean_up() { [ -z "$server" ] || kill "$server"; wait; }

as() # UID ARGUMENT...: opsdeck as that user
{
	uid=$1
	shift
	setpriv --reuid "$uid" --regid "$uid" --clear-groups "$tmp/opsdeck" --config "$tmp/serve.yml" "$@"
}

run_opsdeck() { as "$who" "$@"; }

propose_note() # UID NAME [OPTION...]: a note needs no login on a host
{
	uid=$1 name=$2
	shift 2
	as_user "$uid" propose "{title: put $name, reason: the test wants it,
  steps: [{reference: memory/$name.md, content: \"$name\\n\"}]}" "$@"
}

approve_as() { as_user "$1" approve "$2" repo "$3"; } # UID ID REASON
trailers() { git log -1 --format="%(trailers:key=$1,valueonly,separator=%x2C)"; }

setup()
{
	start_case
	[ "$(id -u)" = 0 ] || skip "only root can act as several users"

	mkdir "$tmp/state"
	server=

	chmod 755 "$tmp"
	cp "$opsdeck" "$tmp/opsdeck" # the build directory may be closed to others
	git config --global user.name server
	git config --global user.email server@example.net
	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	printf 'rules:\n  - {name: all, action: two-person}\n' >policy.yml
	git commit -qam "two persons approve everything"
	cat >"$tmp/serve.yml" <<-END
		repo: $tmp/ops
		state: $tmp/state
		socket: $tmp/sock
		roles: {operators: [1501, 1502, 1503], agents: [1600]}
	END
	mkfifo "$tmp/ready"
	"$opsdeck" server run --on-demand --config "$tmp/serve.yml" --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	server=$!
	is "$(cat "$tmp/ready")" ready
	chmod 666 "$tmp/sock" # for other users
}

@test "an agent's proposal needs two operators, and both stand in the commit" {
	id=$(propose_note 1600 one)
	has "$(approve_as 1501 "$id" "first reason")" "approved by 1501; a second person must approve it too"
	has "$("$opsdeck" --config "$tmp/serve.yml" proposal list --json)" "approved by 1501"
	has "$(approve_as 1501 "$id" "again")" "a second person must approve it too"
	[ ! -e memory/one.md ] || fail "applied with one approval"
	has "$(approve_as 1502 "$id" "second reason")" committed
	is "$(trailers Approved-by)" 1501,1502
	has "$(git grep -h "" HEAD -- "changes/*/$id.yml")" "reason: again"
	has "$(git log -1 --format=%B)" "second reason"
}

@test "the second person cannot bring a scheduled change forward" {
	id=$(propose_note 1600 one)
	as_user 1501 review "$id"
	as 1501 proposal approve "$id" --review-hash "$shown" --confirm repo -m tonight --window
	refused 5 "only for one maintenance window" approve_as 1502 "$id" now
}

@test "an operator's own proposal needs one other person" {
	id=$(propose_note 1501 two)
	refused 3 "the proposer cannot approve it" approve_as 1501 "$id" mine
	has "$(approve_as 1502 "$id" "seen it")" committed
	is "$(trailers Proposed-by)" 1501
	is "$(trailers Approved-by)" 1502
}

@test "an agent with an operator's uid does not count as a person" {
	id=$(propose_note 1501 three --agent luna)
	has "$(approve_as 1502 "$id" "fine")" "a second person must approve it too"
	has "$(approve_as 1503 "$id" "fine")" committed

	step="the commit says whose words the reason is"
	is "$(trailers Reason-by)" ""
	printf 'rules:\n  - {name: all, action: approve}\n' >policy.yml
	git commit -qam "one person is enough"
	as_user 1501 accept >/dev/null
	id=$(propose_note 1600 four)
	has "$(approve_as 1501 "$id" .)" committed
	has "$(git log -1 --format=%B)" "the test wants it"
	is "$(trailers Reason-by)" 1600
	id=$(propose_note 1600 five)
	has "$(approve_as 1501 "$id" "the  test wants it")" committed
	is "$(trailers Reason-by)" 1600
	id=$(propose_note 1600 six)
	has "$(approve_as 1501 "$id" "As luna says: the test wants it. I looked.")" committed
	is "$(trailers Reason-by)" "1600, 1501"
	id=$(propose_note 1501 seven)
	has "$(approve_as 1501 "$id" .)" committed
	is "$(trailers Reason-by)" ""
}
