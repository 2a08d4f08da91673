#!/usr/bin/perl
# Appends what arrives at port 7777, by UDP or TCP, to /run/heard.
use strict;
use warnings;
use IO::Socket::INET;

my $is_tcp = fork;
my $socket = IO::Socket::INET->new(LocalPort => 7777, ReuseAddr => 1, $is_tcp ? (Listen => 9) : (Proto => 'udp')) or die "cannot listen\n";
while (1) {
	sysread $is_tcp ? $socket->accept : $socket, my $text, 100;
	open my $file, '>>', '/run/heard' or die "cannot write\n";
	print {$file} $text;
}
