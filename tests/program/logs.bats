#!/usr/bin/env bats
# The logs behind a finding, from the command line and in the cockpit.

load ../tools/case.sh

setup()
{
	start_case

	screen=$build/tests/screens/screen
	export LC_ALL=C.UTF-8 OPSDECK_STATE="$tmp/state"
	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/jobs
	cp -r "$src/checks/reachable" checks
	cat >checks/jobs/check.yml <<-END
		title: Jobs
		about: Jobs that failed.
		applies: everywhere
		commands:
		  failed: {argv: [/bin/echo, db.timer], read: lines}
		logs: log $tmp/{stem}.log
		facts: .failed.value
		items: '[(.[] | {name: .} + crit("failed")), {name: "web"} + ok("fine")]'
	END
	cat >fleet.yml <<-END
		estate: logs
		hosts:
		  a: {transport: local}
		  watched: {transport: replay, replay: nowhere, without: [reachable]}
	END
	mkdir boundary
	printf '%s\n' "inspect log $tmp/db.log $tmp/web.log $tmp/pay*" "never $tmp/payroll.log" >boundary/a
	git add -A && git commit -qm "an estate"
	seq -f 'request %g.' 300 >"$tmp/web.log"
	printf 'bad line 7\nlogin with password=hunter2hunter2 \033[2J\n' >"$tmp/db.log"
	echo classified | tee "$tmp/payroll.log" >"$tmp/private.log"
	"$opsdeck" sweep >/dev/null
}

@test "without an item, the logs of what failed are shown, without secrets" {
	out=$("$opsdeck" logs a jobs)
	has "$out" "| bad line 7"
	for other in request hunter2 "$(printf '\033')"; do lacks "$out" "$other"; done
}

@test "the end of one item's log is shown" {
	out=$("$opsdeck" logs a jobs web)
	has "$out" "earlier lines left out: 240"
	has "$out" "request 300."
	: >"$tmp/web.log"
	has "$("$opsdeck" logs a jobs web)" "no recent lines"
}

@test "the boundary decides, for operators and agents" {
	for case in "payroll:bars it" "private:inspect log $tmp/private.log" "ops/../payroll.x:empty part"; do
		item=${case%%:*}
		has "$("$opsdeck" logs a jobs "$item")" "${case#*:}"
		out=$("$src/tests/tools/mcp-call" logs "{\"host\": \"a\", \"check\": \"jobs\", \"item\": \"$item\"}" "$opsdeck" agent mcp)
		has "$out" "${case#*:}"
		lacks "$out" classified
	done
}

@test "a refusal says why there are no logs" {
	has "$("$opsdeck" logs watched jobs web)" "opsdeck host enrol watched"
	refused 4 "has no logs to show: its runbook" "$opsdeck" logs a reachable
	sed -i 's/^logs:.*/logs: log {hidden.file}/' checks/jobs/check.yml
	commit_and_accept >/dev/null
	sweep
	refused 4 "which log belongs to db.timer: see the logs of" "$opsdeck" logs a jobs
	refused 4 "no host b" "$opsdeck" logs b jobs
}

@test "without a finding, the key l says what to select" {
	run_cockpit 80x24 "wait-for operator;command;type proposals;key enter;logs;wait-for logs: select a unit"
}

@test "the cockpit shows the logs" {
	cat >"$tmp/script" <<-END
		wait-for operator
		wait-for l logs
		logs
		wait-for Logs of jobs on a
		wait-for bad line 7
	END
	"$screen" --script "$tmp/script" --size 120x24 --socket "$tmp/state/sock" "$tmp/state" || fail "the script"
}

@test "an entry must name a log" {
	for entry in 'journal {steam}' 'file /etc/motd' journal; do
		sed -i "s|^logs:.*|logs: $entry|" checks/jobs/check.yml
		refused 2 "{stem}" "$opsdeck" repo validate .
	done

	step="a check with commands under logs still loads"
	sed -i 's|^logs:.*|logs: {all: {argv: [/bin/cat, /var/log/syslog], sudo: true, pick: ["{item}"]}}|' checks/jobs/check.yml
	"$opsdeck" repo validate . >/dev/null
}
