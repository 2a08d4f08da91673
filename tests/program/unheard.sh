#!/bin/sh
# The header and `status` say when nobody would be told of a problem, and when watching ends with the cockpit.
set -eu
# shellcheck source=tests/tools/drifted.sh
. "$(dirname "$0")/../tools/drifted.sh"

step="without a channel"
has "$("$opsdeck" status)" "problems are not reported"
has "$("$opsdeck" status)" "watching ends with the cockpit"
cockpit 'wait-for NO CHANNEL;wait-for stops when you quit' 160x40

step="with a channel"
"$opsdeck" server stop
echo 'channels: {sink: {type: program, run: [/usr/bin/cat]}}' >"$state/serve.yml"
"$opsdeck" sweep >/dev/null
lacks "$("$opsdeck" status)" "problems are not reported"
cockpit 'wait-for the disk is on fire'
lacks "$said" "NO CHANNEL"
echo "unheard: passed"
