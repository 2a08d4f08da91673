#!/usr/bin/env bats
# A viewer floods the server with requests and holds locks on what it may read. The operator's requests go on.

load ../tools/case.sh
load ../tools/hostile.sh

clean_up() { [ -z "$hostile" ] || kill -- -$hostile 2>/dev/null || true; }

# Call these in a subshell. With &, $! is the process group of the program and its children.
as_uid() # UID COMMAND...
{
	uid=$1
	shift
	exec setsid setpriv --reuid="$uid" --regid="$viewers" --clear-groups "$@"
}

as_viewer() { as_uid 54322 "$@"; }
ms() { echo $(($(date +%s%N) / 1000000)); }

# Milliseconds that ten requests of the operator take.
ten_requests()
{
	began=$(ms)
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		"$opsdeck" proposal review commits >/dev/null || fail "the operator gets no answer"
	done
	echo $(($(ms) - began))
}

# Wait until a hostile process says that it is at work.
at_work() { [ "$(timeout 60 cat "$tmp/work")" = yes ] || fail "the viewer did nothing"; }

setup()
{
	start_case

	[ "$(id -u)" = 0 ] || skip "becoming another user needs root"
	agent=54323 viewers=54321
	chmod 755 "$tmp"
	export OPSDECK_STATE="$tmp/state"
	mkdir "$tmp/state"
	hostile=

	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	chgrp "$viewers" "$tmp/state"
	printf 'roles: {operators: [root], viewers: [54322, 54324, 54325], agents: [%s]}\n' "$agent" >"$tmp/state/serve.yml"
	mkfifo "$tmp/ready" "$tmp/work"
	chmod 666 "$tmp/work"
	"$opsdeck" server run --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	read -r said <"$tmp/ready"
	[ "$said" = ready ] || fail "$said"
	"$opsdeck" sweep >/dev/null
}

@test "a viewer can read the store's copy, but not the store" {
	(as_viewer "$opsdeck" status) >/dev/null || fail "it cannot read"
	(as_viewer test ! -r "$tmp/state/store.db") || fail "it can open, and so lock, the store"
}

@test "floods and locks do not hold up the operator" {
	step="a flood of large refused requests does not hold up the operator"
	quiet=$(ten_requests)
	as_viewer perl -e "$flood_requests" "$tmp/state/sock" "$tmp/work" &
	hostile=$!
	at_work
	flooded=$(ten_requests)
	echo "ten requests took $flooded ms, and $quiet ms without the flood"
	kill -- -$hostile

	step="a flood of connections does not keep the operator out"
	# shellcheck disable=SC2016 # Perl expands it
	as_viewer perl -MSocket -e '
		my ($socket, $work, $first) = (@ARGV, $$);
		for (1 .. 63) { last unless fork }
		for my $n (1 .. 1e9) {
			socket my $s, PF_UNIX, SOCK_STREAM, 0 or die "socket: $!";
			connect $s, sockaddr_un($socket);
			next unless $n == 50 and $$ == $first;
			open my $f, ">", $work;
			print $f "yes\n";
		}' "$tmp/state/sock" "$tmp/work" &
	hostile=$!
	at_work
	ten_requests >/dev/null
	kill -- -$hostile

	step="viewers who hold many connections do not keep the operator out"
	groups=
	for uid in 54322 54324 54325; do
		# shellcheck disable=SC2016 # Perl expands it
		as_uid $uid perl -MIO::Socket::UNIX -e '
			my ($socket, $work) = @ARGV;
			my @all = map { IO::Socket::UNIX->new($socket) or die "connect: $!" } 1 .. 48;
			print { $all[-1] } "{\"id\":1,\"request\":\"hello\"}\n";
			readline $all[-1];
			open my $f, ">", $work;
			print $f "yes\n";
			close $f;
			sleep' "$tmp/state/sock" "$tmp/work" &
		groups="$groups -$!"
		hostile=$!
		at_work
	done
	"$opsdeck" proposal review commits >/dev/null || fail "the operator gets no answer"
	# shellcheck disable=SC2086 # words
	kill -- $groups

	step="an agent cannot fill the disk with proposals that it withdraws"
	said=$(as_uid "$agent" perl -e "$flood_proposals" "$tmp/state/sock")
	case $said in 101:*"within an hour"*) ;; *) fail "$said" ;; esac

	step="a viewer's lock does not hold up the operator"
	as_viewer perl -e "$hold_lock" "$(realpath "$tmp/state/readers.db")-shm" "$tmp/work" &
	hostile=$!
	at_work
	"$opsdeck" sweep >/dev/null || fail "nothing can be written"
	wait_for grep -q "is locked by process" "$tmp/serve.log" # who did it

	step="the flood left a few small rows"
	"$opsdeck" server stop
	grep -aq "more like this" "$tmp"/state/store.db* || fail "the audit log has no sum"
	[ "$(stat -c %s "$tmp/state/store.db")" -lt 3000000 ] || fail "the store has grown"
	"$opsdeck" server audit verify >/dev/null || fail "the audit chain is broken"
}
