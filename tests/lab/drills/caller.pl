#!/usr/bin/perl
# Sends the word in /data/word to the story's listeners, and writes it to each of its mounts. It serves that word too.
use strict;
use warnings;
use IO::Socket::INET;

open my $file, '<', '/data/word' or die "no word\n";
my $word = <$file>;
local $SIG{CHLD} = 'IGNORE';
if (fork) {
	my $server = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);
	while (1) {
		my $client = $server->accept or next;
		sysread $client, my $request, 4096;
		print {$client} "HTTP/1.0 200 OK\r\n\r\n$word";
	}
}
for my $path ('/data/written', '/data/link/written', '/inner/written') {
	open my $out, '>>', $path or next;
	print {$out} $word;
}
while (1) {
	for my $address (@ARGV) {
		for my $protocol (qw(udp tcp)) {
			my $socket = IO::Socket::INET->new(PeerAddr => "$address:7777", Proto => $protocol, Broadcast => 1, Timeout => 0.1) or next;
			print {$socket} $word;
		}
	}
	# The story holds the copy in this state, by a health check that waits for a file.
	open my $out, '>', '/tmp/called' or die "cannot write\n";
	sleep 1;
}
