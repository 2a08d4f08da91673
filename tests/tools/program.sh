# shellcheck shell=sh
# What tests of the real program share; tests/program/*.sh read it with ".". Makes $tmp, a temporary home with
# the step types, but no checks, installed. At the end it stops all that has this home, and removes it.
# Call fail where something is wrong; $step says where the test was.

# A command that waits for ever must not block the whole test run.
[ "${OPSDECK_BOUNDED:-}" ] || OPSDECK_BOUNDED=1 OPSDECK_DEADLINE=$(($(date +%s) + 290)) exec timeout 300 "$0"

self=$(basename "$0" .sh)
opsdeck=$(pwd)/opsdeck
screen_driver=$(pwd)/tests/screens/screen
[ -x "$opsdeck" ] || { echo "$self: there is no $opsdeck"; exit 1; }
src=${OPSDECK_SRCDIR:-$(cd "$(dirname "$0")/../.." && pwd)}
# Short, because sockets lie below it.
# A random name in capitals would pass for a placeholder of a runbook.
tmp=$(mktemp -d "${TMPDIR:-/tmp}/ods-$self.tXXXX")
HOME=$tmp
OPSDECK_DATADIR=$tmp/data
OPSDECK_LINGER=2m
GIT_CONFIG_NOSYSTEM=1
export HOME OPSDECK_DATADIR OPSDECK_LINGER GIT_CONFIG_NOSYSTEM
unset OPSDECK_REPO OPSDECK_STATE XDG_STATE_HOME XDG_CONFIG_HOME SSH_AUTH_SOCK || true
mkdir "$tmp/data"
ln -s "$src/steps" "$tmp/data"

# A test may define this anew, to stop what it started.
clean_up() { :; }
at_exit()
{
	clean_up || true
	"$opsdeck" --repo "$tmp/ops" server stop >/dev/null 2>&1 || true
	# What was told to end may still write here, as a cockpit does that has lost its terminal.
	HOME=/
	while left=$(grep -lszxF "HOME=$tmp" /proc/[0-9]*/environ | cut -d / -f 3); [ "$left" ]; do
		for pid in $left; do kill -KILL "$pid" 2>/dev/null || true; done
	done
	rm -rf "$tmp"
}
trap at_exit EXIT

step=start
fail()
{
	echo "$self: $step: $*" >&2
	cat "$tmp"/*.log "$tmp"/state/serve.log "$tmp"/.local/state/opsdeck/*/serve.log >&2 2>/dev/null || true
	exit 1
}
is() { [ "$1" = "$2" ] || fail "expected \"$2\", got \"$1\""; }
has() { case $1 in *"$2"*) ;; *) fail "no \"$2\" in: $1" ;; esac; }
lacks() { case $1 in *"$2"*) fail "\"$2\" in: $1" ;; esac; }
# refused STATUS TEXT COMMAND...: the command must exit with STATUS and print TEXT.
refused()
{
	want=$1 wanted=$2
	shift 2
	rc=0
	said=$("$@" 2>&1) || rc=$?
	[ "$rc" = "$want" ] || fail "expected \"$want\", got \"$rc\": $said"
	has "$said" "$wanted"
}
# wait_for COMMAND...: repeat it until it succeeds. A vain wait fails shortly before the time limit of the whole test.
wait_for()
{
	until "$@" 2>/dev/null; do
		[ -z "${OPSDECK_DEADLINE:-}" ] || [ "$(date +%s)" -lt "$OPSDECK_DEADLINE" ] || fail "never true: $*"
		sleep 0.05
	done
}
# run_cockpit SIZE 'LINE;LINE' [OPTION...]: run a script on $OPSDECK_STATE. Its last screen is in $tmp/screen.
run_cockpit()
{
	echo "$2;save-screen $tmp/screen" | tr ';' '\n' | sed 's/^[[:blank:]]*//' >"$tmp/script"
	cockpit_size=$1
	shift 2
	"$screen_driver" --script "$tmp/script" --size "$cockpit_size" --socket "$OPSDECK_STATE/sock" "$@" \
		"$OPSDECK_STATE" || fail "the script"
}

run_opsdeck() { "$opsdeck" "$@"; }
# shellcheck source=tests/tools/operator.sh
. "$src/tests/tools/operator.sh"
# must_commit ID [TYPED [REASON]]: approve it; it must end in a commit.
must_commit() { review "$1" && has "$(approve_reviewed "$@")" committed; }

git config --global maintenance.auto false # it would write in the background
git config --global user.name max
git config --global user.email max@example.net

# request NAME ARGS...: send requests to the running server in one write, each with a JSON map. Print the answers.
request()
{
	perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die;
		$all .= sprintf qq({"id":%d,"request":"%s","args":%s}\n), ++$n, shift, shift while @ARGV;
		print $s $all;
		while ($n and $_ = <$s>) { print, $n-- if /^\{"id":\d+,"ok"/ }' "$tmp"/.local/state/opsdeck/*/sock "$@"
}
