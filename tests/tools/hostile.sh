# shellcheck shell=sh disable=SC2016,SC2034 # Perl expands them; the tests that read this file use them
# What a hostile user of the server's machine runs, for `perl -e`. Those that go on until they are killed write "yes"
# to the file WORK once they are at work.

# SOCKET WORK: large requests that are refused, from eight processes with ten under way each. The first
# begins alone, because the others could use up all the time that the server gives to their user.
flood_requests='use IO::Socket::UNIX;
	my ($socket, $work, $first) = (@ARGV, $$);
	my $line = "{\"id\":1,\"request\":\"approve\",\"args\":{\"id\":\"" . ("x" x 90000) . "\"}}\n";
	my $s = IO::Socket::UNIX->new($socket) or die "connect: $!";
	for my $n (1 .. 1e9) {
		print $s $line x 10;
		$s->flush;
		for (1 .. 10) { <$s> =~ /refused/ or exit }
		next unless $n == 5;
		for (1 .. 7) { last unless fork }
		$s = IO::Socket::UNIX->new($socket) or die "connect: $!";
		next unless $$ == $first;
		open my $f, ">", $work;
		print $f "yes\n";
	}'

# SOCKET: propose a note and withdraw it until that is refused, and print the refusal.
flood_proposals='use IO::Socket::UNIX;
	my ($socket) = @ARGV;
	my $s = IO::Socket::UNIX->new($socket) or die "connect: $!";
	sub ask { print $s "{\"id\":1,\"request\":\"$_[0]\",\"args\":{$_[1]}}\n"; $s->flush; scalar readline $s }
	for my $n (1 .. 105) {
		my $said = ask("propose", "\"proposal\":{\"title\":\"t\",\"reason\":\"r\",\"steps\":[" .
			"{\"reference\":\"memory/flood.md\",\"content\":\"$n\"}]}");
		$said =~ /"id":"(P-\d+)"/ or print "$n: $said" and last;
		ask("withdraw", "\"id\":\"$1\",\"reason\":\"x\"");
	}'

# SHM WORK: hold a lock on a database's -shm file.
hold_lock='use Fcntl;
	my ($shm, $work) = @ARGV;
	open my $f, "<", $shm or die "$shm: $!";
	my $lock = pack "s s x4 q q i x4", F_RDLCK, 0, 120, 1, 0; # the write lock: sqlite.org/walformat.html
	fcntl $f, F_SETLKW, $lock or die "lock: $!";
	open my $w, ">", $work;
	print $w "yes\n";
	close $w;
	sleep'
