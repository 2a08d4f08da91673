#!/usr/bin/env bats
# What cron and other tools use: sweep --changes, sweep --fail-on, and metrics --prometheus.

load ../tools/case.sh

level() { printf '%s\n"} 1\\\377\033\n' "$2" >"$tmp/next" && mv "$tmp/next" "$tmp/$1/level.level.out"; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/level "$tmp/a" "$tmp/b" "$tmp/text"
	cat >checks/level/check.yml <<-'END'
		title: Level
		about: The state that a file names.
		applies: everywhere
		commands:
		  level: {argv: [/bin/cat, /etc/level], read: lines}
		facts: .level.value
		items: '[{name: "level", state: .[0], text: "is \(.[0])"}]'
		metrics:
		  - {name: size, unit: bytes, value: '{(.[1]): 1.5}'}
	END
	cat >fleet.yml <<-END
		estate: cron
		sweep: {every: 1d}
		hosts:
		  a: {transport: replay, replay: $tmp/a}
		  b: {transport: replay, replay: $tmp/b}
	END
	git add -A && git commit -qm "an estate"
	level a ok
	level b ok
}

@test "--changes prints each change once, and nothing on a quiet day" {
	step="a quiet day prints nothing"
	is "$("$opsdeck" sweep --changes --fail-on unknown 2>&1 || echo failed)" ""

	step="a change is printed once, even if another sweep found it"
	level a warn
	"$opsdeck" sweep >/dev/null
	is "$("$opsdeck" sweep --changes b)" ""
	has "$("$opsdeck" sweep --changes)" "warn a level, was ok | level: is warn"
	is "$("$opsdeck" sweep --changes)" ""

	step="a recovery is a change"
	level a ok
	has "$("$opsdeck" sweep --changes --json)" '"to": "ok"'
}

@test "--fail-on sets the exit status" {
	level a warn
	refused 8 "1 warn" "$opsdeck" sweep --fail-on warn
	refused 8 "1 warn" "$opsdeck" sweep --fail-on drift
	refused 0 "1 warn" "$opsdeck" sweep --fail-on crit
	refused 0 "1 ok" "$opsdeck" sweep --fail-on warn b
	refused 2 "unreachable or crit" "$opsdeck" sweep --fail-on ok
}

@test "metrics without a host lists those of all hosts" {
	sweep
	is "$("$opsdeck" metrics | cut -c 1 | xargs)" "a b"
	lacks "$("$opsdeck" metrics 2>&1)" "no metrics"
	"$opsdeck" metrics --json >"$tmp/json"
	is "$(python3 -m json.tool --no-ensure-ascii --indent 2 "$tmp/json")" "$(cat "$tmp/json")"
	is "$(sed -n 's/^ *"host": "\(.*\)",$/\1/p' "$tmp/json" | xargs)" "a b"
}

@test "metrics --prometheus replaces its file with valid text" {
	level a warn
	sweep
	file=$tmp/text/opsdeck.prom
	echo old >"$file"
	ln "$file" "$tmp/open"
	"$opsdeck" metrics --prometheus="$file"
	is "$(cat "$tmp/open")" old
	is "$(ls -A "$tmp/text")" opsdeck.prom
	has "$(cat "$file")" 'opsdeck_finding_state{host="a",check="level",state="warn"} 1'
	has "$("$opsdeck" metrics --prometheus)" 'unit="bytes"} 1.5'
	iconv -f UTF-8 -t UTF-8 "$file" >/dev/null || fail "not UTF-8"
	is "$(grep -Ev '^(# .*|[a-z_]+(\{(,?[a-z]+="([^"\\]|\\.)*")+\})? [0-9.]+)$' "$file")" ""
}
