#!/usr/bin/perl
# opsdeck-guests prints a record for each guest of this Proxmox VE cluster: what tells it from other
# guests, and the last backup that this node has made under its number. It reads files, because a call
# of the API takes over a second. They all belong to root, and none of their secrets is printed.
#
# Root only reads them. A child without rights parses them; see unprivileged/guests.pl. The installed
# program consists of this file, without_rights.pl, records.pl and main.pl.
use strict;
use warnings;
use Fcntl qw(O_RDONLY O_NOFOLLOW O_NONBLOCK SEEK_END);
use POSIX ();

my $UNPRIVILEGED = '/usr/local/lib/opsdeck/unprivileged-guests.pl';

# No file in /etc/pve is larger than this.
my $LIMIT = 1 << 20;

# Return a regular file's text. A container can fill its backup's log with warnings, so the middle of
# a long file is left out.
sub read_file {
	sysopen my $file, $_[0], O_RDONLY | O_NOFOLLOW | O_NONBLOCK or return '';
	return '' if !-f $file;
	read $file, my $text, $LIMIT or return '';
	seek $file, -$LIMIT, SEEK_END if -s $file > 2 * $LIMIT;
	read $file, $text, $LIMIT, length $text;
	return $text;
}
