#!/usr/bin/env bats
# The operator asks the agent about a finding. tests/lab/test_agent.sh does it under the systemd unit.

load ../tools/case.sh
load ../tools/drifted.sh

configure()
{
	"$opsdeck" server stop >/dev/null
	printf 'roles: {operators: [%s]}\nask: {run: [/bin/sh, %s]%s}\n' "$(id -u)" "$tmp/agent" "${1:+, $1}" >"$state/serve.yml"
}

serve()
{
	wait
	"$opsdeck" server run --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	[ "$(cat "$tmp/ready")" = ready ]
}

setup()
{
	start_case
	make_drifted_estate

	cat >"$tmp/agent" <<-END
		cat >$tmp/input
		case \$(cat $tmp/input) in
		*'asks > hang'*) exec tail -f /dev/null ;;
		*'asks > fail'*) echo "not logged in" >&2; exit 3 ;;
		*'asks > flood'*) exec yes ;;
		*'asks > fix'*) echo '{restore: files, host: a}' | $opsdeck proposal new - --agent luna ;;
		*) printf 'It was edited in %s.\n\033[2Jpassword=hunter2\n' "\$PWD" ;;
		esac
	END
}

@test "without an agent, the error names serve.yml" {
	refused 4 "$state/serve.yml" "$opsdeck" agent ask a files
}

@test "the agent gets the finding, and its answer is data" {
	configure
	refused 4 "no host c" "$opsdeck" agent ask c files
	refused 0 "| It was edited in /." "$opsdeck" agent ask a files "who did it?"
	lacks "$said" hunter2
	lacks "$said" "$(printf '\033')"
	for line in "$(id -un) asks > who did it?" "+ | By hand." 'may propose {"restore"'; do
		has "$(cat "$tmp/input")" "$line"
	done

	step="under the operator's uid it is not separated"
	has "$("$opsdeck" status || true)" "AGENT NOT SEPARATED"

	step="its proposals come through the socket"
	has "$("$opsdeck" agent ask a files fix)" P-1

	step="failures are named"
	refused 1 "status 3: not logged in" "$opsdeck" agent ask a files fail
	has "$("$opsdeck" agent ask a files flood 2>&1 || true)" "wrote too much"

	step="the answer is shown with the finding"
	cockpit 'wait-for on fire;key t;confirm;wait-for It was edited'
	has "$(cat "$tmp/input")" "crit b broken"
}

@test "one question at a time, which ends with the server" {
	configure
	sweep
	cockpit 'wait-for on fire;key t;type hang;confirm;wait-for is working'
	has "$("$opsdeck" agent ask b broken 2>&1 || true)" "still working"
	configure "timeout: 1s"
	has "$("$opsdeck" agent ask a files hang 2>&1 || true)" "within 1 s"
	cockpit 'wait-for on fire;open;open;wait-for the server stopped'
}

@test "the command runs only as an agent, and never as the server" {
	step="only as an agent"
	configure "user: root"
	refused 3 "not an agent" "$opsdeck" agent ask a files

	step="never as the server"
	mkfifo "$tmp/ready"
	for how in "" "ssh: $(id -un)@localhost"; do
		configure "$how"
		until serve; do :; done # the last server may still hold the store
		refused 3 "must not run as the server" "$opsdeck" agent ask a files
	done
}
