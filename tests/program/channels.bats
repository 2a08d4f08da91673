#!/usr/bin/env bats
# `opsdeck post` against a web server, and the server's channels: tests, failures, order, the ping, and their secrets.

load ../tools/case.sh

clean_up() { kill "$receiver"; }
post() { echo '{"title": "hello", "text": "details"}' | "$opsdeck" post "$1" "$tmp/$1"; }
answers() { name=$1 && shift && printf '%s\n' "$@" >"$web/$name.answers"; }
last() { tail -n 1 "$web/$1"; }

make_estate()
{
	cd "$tmp/ops"
	git init -q -b main
	cp -r "$src/checks/reachable" checks/
	chmod -R u+w checks
	cp "$src/runbooks/reachable.md" runbooks/
	cat >fleet.yml <<-END
		estate: home
		sweep: {every: 1d}
		hosts:
		  a: {transport: replay, replay: $tmp/a}
		  b: {transport: replay, replay: $tmp/b}
	END
	echo "{confirm_after: 1s, group_wait: 1s, group_every: 1s, briefing: never}" >notify.yml
	git add -A
	git commit -qm home
	cat >"$tmp/state/serve.yml" <<-END
		channels:
		  phone: {type: ntfy, secret: $tmp/ntfy}
		  hook: {type: json, secret: $tmp/json}
		heartbeat: $tmp/ping
	END
}

setup()
{
	start_case

	OPSDECK_STATE=$tmp/state
	export OPSDECK_STATE
	unset http_proxy https_proxy all_proxy ALL_PROXY HTTPS_PROXY
	web=$tmp/web
	mkdir -p "$web" "$tmp/ops/checks" "$tmp/ops/runbooks" "$tmp/state" "$tmp/a" "$tmp/b"
	/usr/bin/python3 "$src/tests/tools/receiver.py" "$web" &
	receiver=$!
	wait_for test -s "$web/port"

	# A plain word, which redaction would not recognise.
	token=opensesame$$
	for name in discord ntfy gotify slack json ping; do
		(umask 077 && printf 'http://127.0.0.1:%s/%s/%s\n%s\n' "$(cat "$web/port")" $name "$token" "$token" >"$tmp/$name")
	done
}

@test "each service gets its own format" {
	for name in discord ntfy gotify slack json; do post $name; done
	has "$(last discord)" "/discord/$token?wait=true"
	has "$(last ntfy)" '"path": "/ntfy/"'
	has "$(last ntfy)" "\"Authorization\": \"Bearer $token\""
	has "$(last gotify)" "\"X-Gotify-Key\": \"$token\""
	has "$(last slack)" '"text": "hello\n'
	last json | KEY="$token" /usr/bin/python3 -c 'import hmac, json, os, sys
d = json.load(sys.stdin)
signed = d["headers"]["X-Opsdeck-Timestamp"] + "." + d["raw"]
assert d["headers"]["X-Opsdeck-Signature"] == "v1=" + hmac.digest(os.environ["KEY"].encode(), signed.encode(), "sha256").hex()'
}

@test "the answer of the service decides whether to try again" {
	answers slack 503 408 401 307 400 400 400 200 403 200 "429 1.5"
	refused 75 "HTTP 503" post slack
	refused 75 "HTTP 408" post slack
	refused 3 "HTTP 401" post slack
	refused 3 "HTTP 307" post slack
	refused 3 "HTTP 400" post slack
	post slack
	post slack
	has "$(last slack)" '"text": "hello"'
	refused 75 "retry-after: 2" post slack
}

@test "bad input is refused without showing the token" {
	refused 2 "standard input" "$opsdeck" post json "$tmp/json" </dev/null
	refused 2 "into a file" "$opsdeck" post json https://example.org/x
	echo "file:///etc/$token" >"$tmp/slack"
	refused 2 "must hold an http(s) URL" post slack
	lacks "$said" "$token"
}

@test "a channel is tested, and its failure is shown and reported" {
	make_estate
	is "$("$opsdeck" doctor --channel | grep -c '^ok .* delivered')" 2
	refused 4 "no channel pigeon" "$opsdeck" doctor --channel=pigeon

	step="a sweep is followed by a ping"
	"$opsdeck" sweep >/dev/null
	wait_for test -s "$web/ping"

	step="a channel that refuses is shown"
	: >"$web/json"
	answers json "429 1.5" "429 0.5"
	answers ntfy 404
	refused 1 "HTTP 404" "$opsdeck" doctor --channel=phone --json
	has "$("$opsdeck" status)" "! channel phone: HTTP 404"
	ln -s "$src/themes" "$tmp/data/themes"
	echo "save-screen $tmp/screen" >"$tmp/script"
	"$opsdeck" --read-only --script "$tmp/script" --size 80x24
	has "$(cat "$tmp/screen")" "CHANNEL FAILED"
	has "$(cat "$tmp/screen")" "channel phone: HTTP 404"

	step="no token is shown or stored"
	lacks "$said" "$token"
	for command in status "status --all" "server info" history "server audit"; do
		# shellcheck disable=SC2086 # words
		"$opsdeck" $command --json >>"$tmp/shown"
	done
	git log -p --all >>"$tmp/shown"
	is "$(grep -rls "$token" "$tmp/shown" "$tmp/state" "$tmp/ops")" ""

	step="the other channel hears of it, in order after a 429"
	"$opsdeck" doctor --channel=phone >/dev/null
	lacks "$("$opsdeck" status)" "! channel"
	wait_for grep -q "works again" "$web/json"
	has "$(head -n 1 "$web/json")" "channel phone failed"
	[ ! -e "$web/early" ] || fail "Retry-After was ignored"
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
	lacks "$(cat "$tmp/state/serve.log")" "Sanitizer"
}

@test "there is no ping if findings cannot be stored" {
	make_estate
	sweep
	"$opsdeck" server stop
	sql() { /usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute(sys.argv[2])' "$tmp/state/store.db" "$1"; }
	sql "CREATE TRIGGER broken BEFORE UPDATE ON host WHEN new.at_ms <> old.at_ms BEGIN SELECT raise(ABORT, 'broken'); END"
	sed -i s,/ping/,/unwanted/, "$tmp/ping"
	wait_for env OPSDECK_LINGER=1s "$opsdeck" sweep >/dev/null
	flock "$tmp/state/store.lock" true
	has "$(cat "$tmp/state/serve.log")" "cannot store its findings"
	[ ! -e "$web/unwanted" ] || fail "it pinged"
	sql "DROP TRIGGER broken"
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
	lacks "$(cat "$tmp/state/serve.log")" "Sanitizer"
}

@test "an on-demand server stays until an alarm is delivered" {
	make_estate
	cat >"$tmp/gate" <<-END
		#!/bin/sh
		cat >>$tmp/tries
		[ -e $tmp/open ] || { echo retry-after: 1; exit 75; }
	END
	chmod +x "$tmp/gate"
	echo "channels: {gate: {type: program, run: [$tmp/gate]}}" >"$tmp/state/serve.yml"
	echo "no route" >"$tmp/a/unreachable"
	"$opsdeck" sweep >/dev/null
	wait_for grep -q '"kind":"alarm"' "$tmp/tries"
	"$opsdeck" server stop
	: >"$tmp/tries"
	"$opsdeck" server run --on-demand --linger 1s 2>>"$tmp/state/serve.log" &
	server=$!
	until [ "$(wc -l <"$tmp/tries")" -ge 4 ]; do
		kill -0 $server 2>/dev/null || fail "the server has left"
		sleep 0.05
	done
	touch "$tmp/open"
	wait $server
	is "$(sort -u "$tmp/tries" | wc -l)" 1
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
	lacks "$(cat "$tmp/state/serve.log")" "Sanitizer"
}
