#!/usr/bin/env bats
# The automatic review of a new proposal may end after an operator's review. It must not replace that one.

load ../tools/case.sh

propose_note()
{
	printf 'title: t\nreason: r\nsteps: [{reference: memory/%s.md, content: x}]\n%s\n' "$1" \
		"verify: [{command: [$tmp/slow], host: here}]" | propose >/dev/null
}

setup()
{
	start_case

	install -m 0755 /usr/bin/false "$tmp/slow"
	install -m 0755 /usr/bin/true "$tmp/quick"
	mkfifo "$tmp/hold" "$tmp/news"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	printf 'estate: late\nhosts: {here: {transport: local}}\n' >fleet.yml
	git add -A && git commit -qm "one host"
}

@test "the operator's review stays valid" {
	"$opsdeck" sweep >/dev/null # the server must not inherit the fifos
	# Whoever opens a file with a lease (F_SETLEASE, 1024) waits for its holder, who gets SIGIO.
	perl -MFcntl -e '$| = 1; $SIG{IO} = sub { $opened = 1 };
		open my $f, "<", $ARGV[0] or die; fcntl $f, 1024, F_WRLCK or die "lease: $!";
		print "held\n"; select undef, undef, undef, 0.01 until $opened;
		print "opened\n"; <STDIN>' "$tmp/slow" <"$tmp/hold" >"$tmp/news" &
	exec 5>"$tmp/hold" 6<"$tmp/news"
	read -r _ <&6 || skip "this file system has no leases"
	propose_note one
	read -r _ <&6
	mv "$tmp/quick" "$tmp/slow"
	review P-1
	exec 5>&-
	wait $!
	# These reviews take longer than the rest of the one that was held.
	propose_note two
	"$opsdeck" proposal review P-2 >/dev/null
	has "$(approve_reviewed P-1 here 2>&1)" "P-1 done"
}
