# shellcheck shell=sh
# What tests of the real program share. A .bats file gets it through case.sh; a script reads it with "." in a build
# directory. Call fail where something is wrong; $step says where the test was.

# Make $tmp, a temporary home with the step types, but no checks, installed.
make_home()
{
	opsdeck=$build/opsdeck
	screen_driver=$build/tests/screens/screen
	[ -x "$opsdeck" ] || { echo "$self: there is no $opsdeck; run make test-programs"; exit 1; }
	# Short, because sockets lie below it.
	# A random name in capitals would pass for a placeholder of a runbook.
	tmp=$(mktemp -d "${TMPDIR:-/tmp}/ods-$self.tXXXX")
	export HOME="$tmp" OPSDECK_DATADIR="$tmp/data" OPSDECK_LINGER=2m GIT_CONFIG_NOSYSTEM=1
	unset OPSDECK_REPO OPSDECK_STATE XDG_STATE_HOME XDG_CONFIG_HOME SSH_AUTH_SOCK
	mkdir "$tmp/data"
	ln -s "$src/steps" "$tmp/data"
	# Git's maintenance would write in the background.
	printf '%s\n' '[maintenance]' 'auto = false' '[user]' 'name = max' 'email = max@example.net' >"$tmp/.gitconfig"
}

# Kill every program that was started with this home.
kill_processes()
{
	HOME=/
	while left=$(grep -lszxF "HOME=$tmp" /proc/[0-9]*/environ | cut -d / -f 3) || true; [ "$left" ]; do
		for pid in $left; do kill -KILL "$pid" 2>/dev/null || true; done
	done
}

# A test may define this anew, to stop what it started.
clean_up() { :; }
remove_home()
{
	clean_up || true
	timeout 60 "$opsdeck" --repo "$tmp/ops" server stop >/dev/null 2>&1 || true
	# What was told to end may still write here, as a cockpit does that has lost its terminal.
	kill_processes
	rm -rf "$tmp"
}

if [ -z "${BATS_VERSION:-}" ]; then
	self=$(basename "$0" .sh)
	build=$(pwd)
	src=${OPSDECK_SRCDIR:-$(cd "$(dirname "$0")/../.." && pwd)}
	make_home
	trap remove_home EXIT
fi

step=start
patience=60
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
# wait_for COMMAND...: repeat it until it succeeds. Fail after $patience seconds.
wait_for()
{
	local deadline=
	until "$@" 2>/dev/null; do
		[ "$(date +%s)" -lt "${deadline:=$(($(date +%s) + patience))}" ] || fail "never true: $*"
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
audit_is_intact() { refused 0 "commits match" "$opsdeck" server audit verify; }

# request NAME ARGS...: send requests to the running server in one write, each with a JSON map. Print the answers.
request()
{
	perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die;
		$all .= sprintf qq({"id":%d,"request":"%s","args":%s}\n), ++$n, shift, shift while @ARGV;
		print $s $all;
		while ($n and $_ = <$s>) { print, $n-- if /^\{"id":\d+,"ok"/ }' "$tmp"/.local/state/opsdeck/*/sock "$@"
}
