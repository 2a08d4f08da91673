#!/usr/bin/perl
# Asks a Pi-hole from the bastion, and compares its answers with those of the other Pi-holes.
#
# The arguments are the host's address, or "-" for the bastion itself, and the param pihole_peers.
# Standard input has a line with the peers, and then the output of "opsdeck-query pihole-dns". The
# host is not trusted: it chooses the names and its own port, but not the servers. The output is:
#
#   network answers|silent|distant
#   peer NAME agrees COUNT | peer NAME differs COUNT NAME... | peer NAME silent
#   omitted COUNT
use strict;
use Socket qw(:addrinfo AF_INET AF_INET6 SOCK_DGRAM SOL_SOCKET SO_DONTROUTE inet_pton);

# By default, Pi-hole refuses a client after 1000 queries in a minute.
my $QUESTIONS_MAX = 250;
# The peers share this time, so that a slow one cannot use up the 30 seconds of the command.
my $COMPARE_SECONDS = 15;
my $NAMES_SHOWN = 5;
my %TYPE = (A => 1, CNAME => 5, AAAA => 28);

# Return {family, addr, ip} for a host, or undef. A host with a loopback address is reached through a
# forwarded port, and the resolver at that address would be the bastion's own.
sub find_server {
	my ($host, $port) = @_;
	my (undef, @found) = getaddrinfo($host eq '-' ? '127.0.0.1' : $host, $port, {socktype => SOCK_DGRAM});
	my ($server) = sort { $a->{family} <=> $b->{family} } @found or return undef;
	$server->{ip} = (getnameinfo($server->{addr}, NI_NUMERICHOST))[1];
	return $host eq '-' || $server->{ip} !~ /^(::ffff:)?(127\.|::1$|[0.:]+$)/ ? $server : undef;
}

# True if the server is in one of the bastion's IPv4 subnets. A tailnet (100.64.0.0/10) is not a subnet.
sub is_neighbour {
	my ($server) = @_;
	return 0 if $server->{family} != AF_INET || ($server->{ip} =~ /^100\.(\d+)/ && $1 >> 6 == 1);
	socket my $socket, AF_INET, SOCK_DGRAM, 0;
	setsockopt $socket, SOL_SOCKET, SO_DONTROUTE, 1;
	return connect $socket, $server->{addr};
}

# Return the name at an offset of a message (RFC 1035, 4.1.4), and the offset after it.
sub read_name {
	my ($message, $at) = @_;
	my ($end, @labels);
	for (1 .. 128) {
		my $length = vec $message, $at++, 8 or last;
		if ($length >= 0xC0) {
			$end //= $at + 1;
			$at = ($length - 0xC0) * 256 + vec $message, $at, 8;
		} else {
			push @labels, substr $message, $at, $length;
			$at += $length;
		}
	}
	return (lc join('.', @labels), $end // $at);
}

# Return a text that is the same for the same set of values.
sub fingerprint {
	my %set = map { unpack('H*', $_) => 1 } @_;
	return join ',', sort keys %set;
}

sub values_in {
	my ($reply, $wanted) = @_;
	my ($at, @values) = (read_name($reply, 12))[1] + 4;
	for (1 .. unpack 'x6 n', $reply) {
		$at = (read_name($reply, $at))[1] + 10;
		last if $at > length $reply;
		my ($type, $length) = unpack 'n x6 n', substr $reply, $at - 10;
		push @values, $type == $TYPE{CNAME} ? (read_name($reply, $at))[0] : substr $reply, $at, $length if $type == $wanted;
		$at += $length;
	}
	return @values;
}

# Ask a question, which is "NAME TYPE". Return the fingerprint of the answer, or undef if there is none.
sub ask {
	my ($server, $question) = @_;
	my ($name, $type) = split ' ', $question;
	my $id = int rand 65536;
	socket my $socket, $server->{family}, SOCK_DGRAM, 0;
	connect $socket, $server->{addr} or return undef;
	for (1, 2) {
		syswrite $socket, pack('n6 (C/a)*', $id, 0x0100, 1, 0, 0, 0, split(/\./, $name), '') . pack('nn', $TYPE{$type}, 1);
		vec(my $ready, fileno $socket, 1) = 1;
		select $ready, undef, undef, 1.5 or next;
		sysread $socket, my $reply, 4096;
		return fingerprint(values_in($reply, $TYPE{$type})) if length $reply >= 12 && unpack('n', $reply) == $id;
	}
	return undef;
}

# Every Pi-hole answers this question without its upstream.
sub answers { $_[0] && defined ask($_[0], 'pi.hole A') }

# Return a map from each question to the values that the host has configured.
sub parse_records {
	my %records;
	for (@_) {
		my ($name, $type, $value) = /^record ([\w.-]{1,253}) (A|AAAA|CNAME) (\S+)$/a or next;
		# An empty label would end the name, and a long one would be read as a pointer.
		next if $name =~ /^\.|\.\.|[^.]{64}/;
		push @{$records{"$name $type"}}, $type eq 'CNAME' ? $value : inet_pton($type eq 'A' ? AF_INET : AF_INET6, $value);
	}
	return \%records;
}

# Compare the answers of two servers. To save queries, our own is asked only if the peer's answer is not
# the configured one. That can be right, since Pi-hole prefers the addresses in a client's subnet.
sub compare {
	my ($own, $peer, $deadline, $records, @questions) = @_;
	my %differs;
	return 'silent' unless answers($peer);
	for my $question (@questions) {
		return 'silent' if time > $deadline;
		my $answer = ask($peer, $question);
		$differs{$question =~ s/ .*//r} ||= $answer ne fingerprint(@{$records->{$question}}) && $answer ne ask($own, $question);
		# The peer has passed the name to a dead upstream, and each further name could take as long.
		last unless defined $answer;
	}
	my @names = grep { $differs{$_} } sort keys %differs or return 'agrees ' . keys %differs;
	return 'differs ' . @names . ' ' . join ' ', splice @names, 0, $NAMES_SHOWN;
}

my ($host, @declared) = @ARGV;
my ($may_compare, @fleet) = split ' ', <STDIN>;
my @report = <STDIN>;
exit if grep { $_ eq "local silent\n" } @report;

# There is no report from a host behind a jump host.
my ($port) = map { /^port (\d{1,5})$/a } @report;
my $own = $port && find_server($host, $port);
if (!answers($own)) {
	print 'network ', $own && is_neighbour($own) ? "silent\n" : "distant\n";
	exit;
}
print "network answers\n";

my %peers = @declared ? map { $_ => $_ } @declared : map { split /=/, $_, 2 } @fleet;
exit unless $may_compare && %peers;
my $records = parse_records(@report);
my @omitted = sort keys %$records;
my @questions = splice @omitted, 0, $QUESTIONS_MAX;
my $seconds = $COMPARE_SECONDS / keys %peers;
print "peer $_ ", compare($own, find_server($peers{$_}, 53), time + $seconds, $records, @questions), "\n" for sort keys %peers;
print 'omitted ' . @omitted . "\n" if @omitted;
