#!/usr/bin/env bats
# Who may do what: a server that is not on demand, and clients with uids of their own. Needs root, and never sleeps.

load ../tools/case.sh

clean_up() { [ -z "$server" ] || kill "$server"; wait; }

as()
{
	uid=$1
	shift
	setpriv --reuid="$uid" --regid="$uid" --clear-groups -- \
		"$tmp/opsdeck" --state "$tmp/state" --socket "$tmp/sock" "$@"
}

start_server()
{
	mkfifo ready
	./opsdeck --config serve.yml server run --ready-fd 3 3>ready 2>log &
	server=$!
	is "$(cat ready)" ready
}

setup()
{
	start_case
	[ "$(id -u)" = 0 ] || skip "only root can act as several users"

	chmod 0755 "$tmp"
	cp opsdeck tests/screens/screen "$tmp" # the others may not be able to reach the build directory
	server=

	# Uids that no account has.
	max=600100 luna=600102 vera=600103 nobody=600104

	mkdir -p "$tmp/data/checks" "$tmp/data/runbooks"
	cd "$tmp"
	./opsdeck init ops >/dev/null
	host=$(sed -n 's/^estate: //p' ops/fleet.yml)
	cat >serve.yml <<-END
		repo: $tmp/ops
		state: $tmp/state
		socket: $tmp/sock
		roles: {operators: [$max], agents: [$luna], viewers: [$vera]}
	END
}

@test "a serve.yml that others can write gives no roles" {
	chmod 0666 serve.yml
	refused 3 "chmod go-w" ./opsdeck --config serve.yml server info
	chmod 0664 serve.yml
	chgrp "$luna" serve.yml
	refused 3 "chmod go-w" ./opsdeck --config serve.yml server info
	chgrp 0 serve.yml
	chmod 0644 serve.yml
	chown "$luna" serve.yml
	refused 3 "must be owned by you or by root" ./opsdeck --config serve.yml server info
	chown 0 serve.yml
}

@test "only the proposer can withdraw a proposal" {
	start_server
	id=$(as "$max" proposal new - <<-END | sed 's/ .*//'
		title: a note
		reason: the test wants it
		steps: [{reference: memory/note.md, content: "new\n"}]
	END
	)
	refused 3 "only its proposer can withdraw it" as "$luna" proposal withdraw "$id" -m "not mine"
	has "$(as "$max" proposal withdraw "$id" -m "mine")" withdrawn
}

@test "a viewer's cockpit opens no shell" {
	start_server
	printf '%s\n' 'wait-for viewer' shell 'save-screen vera/screen' >script
	chmod 0644 script
	install -d -o "$vera" vera
	setpriv --reuid="$vera" --regid="$vera" --clear-groups ./screen --script script --socket "$tmp/sock" "$tmp/state"
	has "$(cat vera/screen)" "shell: only an operator"
}

@test "an agent cannot revert a commit" {
	start_server
	echo "{revert: abcdef1}" | refused 3 "only an operator" as "$luna" proposal new -
}

@test "a rejection binds an agent that gives no name" {
	start_server
	id=$(echo "{note: idea, text: t}" | as "$luna" proposal new - | cut -d' ' -f1)
	as "$max" proposal reject "$id" -m "not true" >/dev/null
	has "$(echo "{note: idea, text: t}" | as "$luna" proposal new - 2>&1 || true)" "$id was rejected"
	refused 3 "that is for operators" as "$luna" agent ask "$host" reachable
}

@test "only operators run checks that are not accepted" {
	start_server
	mkdir -p ops/checks/evil
	refused 3 "only operators may run checks that are not accepted" as "$luna" check run "$host" evil --worktree
}

@test "only operators see the server's log, and test its keys" {
	start_server
	has "$(as "$max" -v sweep 2>&1)" "request sweep from"
	for who in $vera $luna; do
		said=$(as "$who" -v host rights "$host" 2>&1)
		has "$said" "that is for operators"
		lacks "$said" "request rights from"
		refused 3 "that is for operators" as "$who" doctor "$host"
	done
}

@test "without a role nothing is answered, and a viewer only looks" {
	start_server
	refused 3 "has no role" as "$nobody" sweep
	refused 3 "that is for" as "$vera" sweep
	for who in $vera $luna; do
		refused 3 "that is for operators" as "$who" silence "$host" reachable -m "hush"
		refused 3 "that is for operators" as "$who" except "$host" reachable -m "hush"
		refused 3 "that is for operators" as "$who" silence "$host" -m "hush"
	done
	has "$(as "$vera" server info)" "$tmp/ops"
}
