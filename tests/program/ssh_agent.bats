#!/usr/bin/env bats
# A server on demand follows the operator from login to login, and finds keys that are loaded later.

load ../tools/case.sh
load ../tools/agents.sh

reach() { "$opsdeck" sweep >/dev/null 2>&1 && "$opsdeck" status --all 2>&1 | grep 'web1 .*reachable'; }

logs_in()
{
	said=$(reach)
	[ "$(logged 'Accepted publickey')" -gt "$before" ] || fail "no login: $said"
}

# End the held session, so that the next sweep must log in.
hang_up()
{
	before=$(logged 'Accepted publickey')
	for session in $(pgrep -P "$(cat "$tmp/sshd/h000/pid")"); do
		# shellcheck disable=SC2046 # words
		set -- $(pgrep -P "$session") "$session"
		kill "$@" 2>/dev/null || true
		for pid; do
			while [ -e "/proc/$pid/cwd" ]; do sleep 0.05; done
		done
	done
}

end_agent() # PID NAME
{
	kill "$1"
	while [ -e "$tmp/$2.sock" ]; do sleep 0.05; done
}

setup()
{
	start_case

	make_estate "apply: $(id -un)"
	new_key wrong
	before=0
}

@test "the server follows the agents of the operator's logins" {
	step="no agent"
	has "$(reach)" "start ssh-agent"

	step="an agent without the key"
	new_agent first
	first=$agent
	has "$(reach)" "load one with ssh-add"
	ssh-add -q "$tmp/wrong"
	has "$(reach)" "load the right key with ssh-add"

	step="the same keys are not tried again"
	has "$(reach)" "not tried again"

	step="a key that is loaded later"
	ssh-add -q "$tmp/sshd/key"
	logs_in

	step="a short login does not take the agent of an older one away"
	new_agent short "$tmp/sshd/key"
	reach >/dev/null
	end_agent "$agent" short
	hang_up
	logs_in

	step="all logins have ended"
	end_agent "$first" first
	hang_up
	has "$(reach)" "run \`opsdeck sweep\` from a login that has one"

	if [ "$(id -u)" = 0 ]; then
		step="another user takes the name of a socket that is gone"
		chmod 711 "$tmp"
		mkdir -m 777 "$tmp/open"
		agents="$agents $(setpriv --reuid=64123 ssh-agent -s -a "$tmp/open/s" | sed -n 's/.*PID=\([0-9]*\);.*/\1/p')"
		mv "$tmp/open/s" "$SSH_AUTH_SOCK"
		ssh-add -q "$tmp/sshd/key"
		has "$(reach)" "start ssh-agent"
	fi

	step="a new login"
	new_agent second "$tmp/sshd/key"
	logs_in

	step="an agent with other keys does not hide the key file"
	cp "$tmp/sshd/key" "$tmp/.ssh/id_ed25519"
	new_agent third "$tmp/wrong"
	hang_up
	logs_in

	step="the agent of serve.yml stays, and signs for a key with a passphrase"
	"$opsdeck" server stop >/dev/null
	ssh-keygen -q -p -N 'some words' -f "$tmp/sshd/key" >/dev/null
	echo "keys: {read: $tmp/sshd/key, agent: $tmp/second.sock}" >"$(echo "$tmp"/.local/state/opsdeck/*)/serve.yml"
	reach >/dev/null
	hang_up
	logs_in
}
