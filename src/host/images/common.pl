#!/usr/bin/perl
# opsdeck-images finds updates for the images of the running Compose projects, and what replacing a
# container would lose or break. The installed program consists of the files in this directory and
# without_rights.pl, and ends with main.pl. It needs Debian's perl-base, and curl.
#
# Root asks Docker and reads the compose files. A child process without rights, whose code is in
# unprivileged/images/, compares tags and settings and talks to the registries. Root stores and prints
# that child's answer without parsing it.
use strict;
use warnings;
use Fcntl qw(LOCK_EX LOCK_NB O_NONBLOCK O_RDONLY);
use List::Util qw(any first sum0 uniq);
use POSIX ();

my $LIB    = '/usr/local/lib/opsdeck';
my $STATE  = '/var/lib/opsdeck-images';
my $LOGINS = '/root/.docker/config.json';
my $CERTS  = '/etc/docker/certs.d';
my $HOUR   = 3600;
my $O_PATH = oct '10000000';

my $UNPRIVILEGED = "$LIB/unprivileged-images.pl";

# The child shares the variables that are declared with `our`.
our $DIGEST    = qr/sha256:[0-9a-f]{64}/;
our $TAG       = qr/\w[\w.-]{0,127}/a;
our $BYTES_MAX = 8e6;
our $now       = time;

# Return the start of what a handle has. The result is longer than $BYTES_MAX if there is more.
sub read_all {
	read $_[0], my $text, $BYTES_MAX + 1;
	return $text // '';
}

# To open a device can have an effect, as with a watchdog. So look at the file first, through a descriptor that opens nothing.
sub read_file {
	sysopen my $place, $_[0], $O_PATH or return '';
	return '' if !-f $place;
	sysopen my $file, '/proc/self/fd/' . fileno $place, O_RDONLY | O_NONBLOCK or return '';
	return read_all($file);
}

sub files_in {
	my ($path) = @_;
	opendir my $directory, $path or return;
	return map {"$path/$_"} sort grep { !/^\./ } readdir $directory;
}

# Return the output of a command, and leave its status in $?.
sub output_of { return output_within(20, @_) }

sub output_within {
	open my $pipe, '-|', 'timeout', @_ or die "cannot run $_[1]\n";
	my $text = read_all($pipe);
	close $pipe;
	return $text;
}

# Return a build time in seconds, or undef. Reproducible builds have a date long before there were images.
sub build_time {
	my ($year, $month, $day, $hour, $minute, $second, $sign, $hours, $minutes) =
		($_[0] // '') =~ /^(20[1-9]\d)-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d(?:\.\d+)?)(?:Z|([+-])(\d\d):(\d\d))\z/ or return undef;
	local $ENV{TZ} = 'UTC';
	my $offset = $sign ? "${sign}1" * ($hours * $HOUR + $minutes * 60) : 0;
	return sprintf '%.3f', POSIX::mktime(0, $minute, $hour, $day, $month - 1, $year - 1900) + $second - $offset;
}

# ---- JSON, for which perl-base has no module ----

# Parse the value at the present position of $_. Escaped characters beyond ASCII become "?".
sub next_value {
	my ($depth) = @_;
	die "its answer is not valid JSON\n" if $depth > 30;
	if (/\G\s*"/gc) {
		my $text = '';
		while (/\G(?:([^"\\]+)|\\u([0-9a-fA-F]{4})|\\(.))/gc) {
			$text .= $1 // (defined $2 ? (hex $2 < 128 ? chr hex $2 : '?') : $3 =~ tr/bfnrt/\b\f\n\r\t/r);
		}
		return $text if /\G"/gc;
	} elsif (/\G\s*([\[{])/gc) {
		my ($is_list, @values) = ($1 eq '[');
		until (/\G\s*[\]}]/gc) {
			push @values, next_value($depth + 1);
			/\G\s*[,:]/gc;
		}
		return $is_list ? \@values : {@values};
	} elsif (/\G\s*(-?\d[\d.eE+-]*|true|false|null)/gc) {
		return $1 eq 'null' ? undef : $1 eq 'false' ? 0 : "$1";
	}
	die "its answer is not valid JSON\n";
}

sub from_json {
	local $_ = $_[0];
	return next_value(0);
}

# Every scalar becomes a string, and a reference to a scalar is taken for finished JSON.
sub to_json {
	my ($value) = @_;
	return $$value if ref $value eq 'SCALAR';
	return '[' . join(',', map { to_json($_) } @$value) . ']' if ref $value eq 'ARRAY';
	return '"' . $value =~ s/([^ -~]|["\\])/sprintf '\u%04x', ord($1) > 0xffff ? 0xfffd : ord $1/ger . '"' unless ref $value;
	my @keys = grep { defined $value->{$_} } sort keys %$value;
	return '{' . join(',', map { to_json($_) . ':' . to_json($value->{$_}) } @keys) . '}';
}

# ---- the names of images ----

# Split REPOSITORY[:TAG][@DIGEST], and find its registry and its path there. Return undef if it is invalid.
sub parse_name {
	my ($repository, $tag, $pin) = $_[0] =~ m{^((?:[a-z0-9.-]+:\d+/)?[a-z0-9][a-z0-9._/-]*)(?::($TAG))?(?:@($DIGEST))?\z}
		or return undef;
	my ($registry, $path) = $repository =~ m{^(localhost|[^/]*[.:][^/]*)/(.+)} ? ($1, $2) : ('docker.io', $repository);
	$registry = 'docker.io'     if $registry eq 'index.docker.io';
	$path     = "library/$path" if $registry eq 'docker.io' && $path !~ m{/};
	$tag //= 'latest' unless $pin;
	return { repository => $repository, registry => $registry, path => $path, tag => $tag, pin => $pin };
}
