#!/usr/bin/env bats
# The header and `status` say when nobody would be told of a problem, and when watching ends with the cockpit.

load ../tools/case.sh
load ../tools/drifted.sh

setup()
{
	start_case
	make_drifted_estate
}

@test "without a channel, the header and status warn" {
	has "$("$opsdeck" status)" "problems are not reported"
	has "$("$opsdeck" status)" "watching ends with the cockpit"
	cockpit 'wait-for NO CHANNEL;wait-for stops when you quit' 160x40
}

@test "with a channel, they do not warn" {
	"$opsdeck" server stop
	echo 'channels: {sink: {type: program, run: [/usr/bin/cat]}}' >"$state/serve.yml"
	"$opsdeck" sweep >/dev/null
	lacks "$("$opsdeck" status)" "problems are not reported"
	cockpit 'wait-for the disk is on fire'
	lacks "$said" "NO CHANNEL"
}
