#!/usr/bin/env bats
# Polling, hangs and floods hide no other problem, and the channels hear when opsdeck cannot watch.

load ../tools/case.sh

# check NAME TAG ARGV TIMEOUT: crit if the command prints "bad". Short timeouts run first.
check()
{
	mkdir "checks/$1"
	cat >"checks/$1/check.yml" <<-END
		title: $1
		about: For the test.
		applies: {tags: [$2]}
		every: 5s
		commands: {run: {argv: [$3], read: lines, timeout: $4, cap: 1K}}
		facts: '{line: .run.value[0]}'
		rules: [{when: '.line == "bad"', state: crit, say: .line}]
		ok: .line
	END
}

sent() { grep -q "$1" "$tmp/sent"; }
says() { "$opsdeck" status "$1" "$2" --json | grep -qF "$3"; }

# shellcheck disable=SC2086 # it may be empty
clean_up() { kill $receiver $stuck $client 2>/dev/null || true; }

setup()
{
	start_case

	OPSDECK_STATE=$tmp/state
	export OPSDECK_STATE
	unset http_proxy all_proxy ALL_PROXY
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks "$tmp/state"
	check flood noisy /usr/bin/yes 60s
	check flood-errors noisy "/bin/sh, -c, 'yes >&2'" 60s
	check stuck stuck "/bin/cat, $tmp/fifo" 1s
	check word word "/bin/cat, '$tmp/{name}'" 600s
	cat >fleet.yml <<-END
		estate: blind
		sweep: {every: 5s, deadline: 10m}
		hosts:
		  a: {transport: local, tags: [word]}
		  b: {transport: local, tags: [word, noisy]}
		  c: {transport: local, tags: [word, stuck]}
		  d: {transport: local, tags: [word], deadline: 1s}
	END
	echo '{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}' >notify.yml
	git add -A && git commit -qm "an estate"
	(umask 077 && echo "channels: {phone: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$tmp/state/serve.yml")
	/usr/bin/python3 "$src/tests/tools/receiver.py" "$tmp" &
	receiver=$!
	wait_for test -s "$tmp/port"
	(umask 077 && echo "http://127.0.0.1:$(cat "$tmp/port")/ping/x" >"$tmp/url")
	echo "heartbeat: $tmp/url" >>"$tmp/state/serve.yml"
	for host in a b c d; do echo good >"$tmp/$host"; done
	mkfifo "$tmp/fifo" "$tmp/slow"
	: >"$tmp/sent"

	setsid /bin/cat "$tmp/fifo" &
	stuck=$! client=''
}

@test "polling, hangs and floods hide no other problem" {
	patience=200 # it takes the server several rounds to call a check overdue
	step="a flood costs its own check only"
	"$opsdeck" sweep >/dev/null
	says b word good || fail "$("$opsdeck" status --all)"

	step="polling one host does not stop the others"
	echo bad >"$tmp/b"
	until says b word bad; do "$opsdeck" sweep a >/dev/null && sleep 0.5; done
	wait_for test -s "$tmp/ping"

	step="nor does a sweep that waits for a slow host"
	ln -f "$tmp/slow" "$tmp/a"
	"$opsdeck" sweep a >/dev/null &
	client=$!
	exec 5>"$tmp/slow"
	echo bad >"$tmp/c"
	wait_for says c word bad

	step="not even if a commit is accepted meanwhile"
	echo '# a comment' >>fleet.yml
	commit_and_accept
	echo worse >"$tmp/c"
	wait_for says c word worse

	step="a command is not started while its last run hangs"
	wait_for says c stuck "still hangs (process $stuck)"

	step="a check that stays unknown is reported"
	wait_for sent '"check": *"stuck"'

	step="overdue checks are reported"
	sed -i 's/every: 5s/&, parallel: 1/' fleet.yml # now all hosts wait for the slow one
	commit_and_accept
	wait_for sent "checks are overdue.*on time: d"
	rm "$tmp/ping"

	step="a store that cannot be written is reported"
	server=$(pgrep -f "server run.*$tmp/")
	rm "$tmp/state/store.db"
	wait_for sent "cannot store its findings"
	[ ! -e "$tmp/ping" ] || fail "the pings went on"
	kill "$server"
	flock "$tmp/state/store.lock" true
}
