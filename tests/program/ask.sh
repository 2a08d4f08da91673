#!/bin/sh
# The operator asks the agent about a finding. tests/lab/test_agent.sh does it under the systemd unit.
set -eu
# shellcheck source=tests/tools/drifted.sh
. "$(dirname "$0")/../tools/drifted.sh"

configure()
{
	"$opsdeck" server stop >/dev/null
	printf 'roles: {operators: [%s]}\nask: {run: [/bin/sh, %s]%s}\n' "$(id -u)" "$tmp/agent" "${1:+, $1}" >"$state/serve.yml"
}
cat >"$tmp/agent" <<END
cat >$tmp/input
case \$(cat $tmp/input) in
*'asks > hang'*) exec tail -f /dev/null ;;
*'asks > fail'*) echo "not logged in" >&2; exit 3 ;;
*'asks > flood'*) exec yes ;;
*'asks > fix'*) echo '{restore: files, host: a}' | $opsdeck proposal new - --agent luna ;;
*) printf 'It was edited in %s.\n\033[2Jpassword=hunter2\n' "\$PWD" ;;
esac
END

step="without an agent"
refused 4 "$state/serve.yml" "$opsdeck" agent ask a files

step="the agent gets the finding, and its answer is data"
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

step="one question at a time, which ends with the server"
cockpit 'wait-for on fire;key t;type hang;confirm;wait-for is working'
has "$("$opsdeck" agent ask b broken 2>&1 || true)" "still working"
configure "timeout: 1s"
has "$("$opsdeck" agent ask a files hang 2>&1 || true)" "within 1 s"
cockpit 'wait-for on fire;open;open;wait-for the server stopped'

step="only as an agent"
configure "user: root"
refused 3 "not an agent" "$opsdeck" agent ask a files

step="never as the server"
serve()
{
	wait
	"$opsdeck" server run --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	[ "$(cat "$tmp/ready")" = ready ]
}
mkfifo "$tmp/ready"
for how in "" "ssh: $(id -un)@localhost"; do
	configure "$how"
	until serve; do :; done # the last server may still hold the store
	refused 3 "must not run as the server" "$opsdeck" agent ask a files
done
echo "ask: passed"
