#!/usr/bin/perl
# opsdeck-coverage finds the data of a host, and which of its declared backups hold that data. The
# installed program consists of the files in this directory, and ends with main.pl. It needs only
# Debian's perl-base.
#
# It runs as root, but looks only at the names, sizes and times of data files, and prints none of
# those names. Backups are listed by their declared accounts, whose output is not trusted.
use strict;
use warnings;
use Cwd qw(realpath);
use Fcntl qw(LOCK_EX LOCK_NB);
use List::Util qw(any first max min sum0 uniq);

my $LIB   = '/usr/local/lib/opsdeck';
my $STATE = '/var/lib/opsdeck-coverage';
my $ROOT  = '';    # The tests put another directory before /proc, /sys, /run and /var.
my $DAY   = 86400;
my $now   = time;

# Even a monthly backup is repeated within this time.
my $LONGEST_PAUSE = 35 * $DAY;

sub read_file {
	open my $file, '<', $_[0] or return '';
	local $/;
	return <$file> // '';
}

sub base_name { return $_[0] =~ s{.*/}{}sr }
sub resolved  { return realpath($_[0]) // $_[0] }

# Tell whether a path is a directory or lies beneath it.
sub is_within {
	my ($path, $directory) = @_;
	return $directory eq '/' || index("$path/", "$directory/") == 0;
}

# Run a command, and call a function for each part of its output until that returns false. Return
# the exit status, or -1 if the output was not read to its end.
sub each_part {
	my ($separator, $function, @command) = @_;
	my $pid = open my $pipe, '-|', @command or return -1;
	my ($rest, $is_wanted) = ('', 1);
	while ($is_wanted && sysread $pipe, $rest, 65536, length $rest) {
		my @parts = split /\Q$separator/, $rest, -1;
		$rest      = pop @parts;
		$is_wanted = length $rest < 1e6 && !any { !$function->($_) } @parts;
	}
	$function->($rest) if $is_wanted && length $rest;
	kill 'TERM', $pid unless $is_wanted;
	close $pipe;
	return !$is_wanted || $? & 127 ? -1 : $? >> 8;
}

# Return the exit status of a command, followed by the parts of up to 16 MB of its output.
sub parts_of {
	my ($separator, @command) = @_;
	my ($bytes, @parts) = (0);
	my $status = each_part($separator, sub { push @parts, $_[0]; ($bytes += 64 + length $_[0]) < 16e6 }, @command);
	return ($status, @parts);
}

sub lines_of {
	my (undef, @lines) = parts_of("\n", 'timeout', 20, @_);
	return @lines;
}

# A quote within a JSON string is escaped, so no string can imitate a key.
my $JSON_STRING = qr/"(?:[^"\\]++|\\.)*+"/;

sub unquote {
	my $text = substr $_[0], 1, -1;
	$text =~ s{\\(?:u([0-9a-f]{4})|(.))}{
		my $character = defined $1 ? chr hex $1 : $2 =~ tr/bfnrt/\b\f\n\r\t/r;
		utf8::encode($character);
		$character
	}ge;
	return $text;
}

# Return the string, or the list of strings, that a JSON text has under a key.
sub json_strings {
	my ($json, $key) = @_;
	my ($value) = $json =~ /[{,]"\Q$key\E":($JSON_STRING|\[(?:$JSON_STRING,?)*\])/ or return;
	return map { unquote($_) } $value =~ /$JSON_STRING/g;
}

sub json_string { return (json_strings(@_))[0] // '' }

# The output and the saved state are blocks of KEY=VALUE lines. A list repeats its key.
my %IS_LIST = map { $_ => 1 } qw(paths disks containers projects);

sub format_records {
	my $text = '';
	for my $record (@_) {
		for my $key (sort keys %$record) {
			my @values = grep { defined && length } $IS_LIST{$key} ? @{ $record->{$key} } : $record->{$key};
			$text .= "$key=" . s/([\0-\x1f%])/sprintf '%%%02X', ord $1/ger . "\n" for @values;
		}
		$text .= "\n";
	}
	return $text;
}

sub parse_record {
	my %record = map { $_ => [] } keys %IS_LIST;
	for (split /\n/, $_[0]) {
		my ($key, $value) = split /=/, $_, 2;
		$value =~ s/%([0-9A-F]{2})/chr hex $1/ge;
		$record{$key} = $IS_LIST{$key} ? [ @{ $record{$key} }, $value ] : $value;
	}
	return \%record;
}

sub state_file {
	return "$STATE/" . substr join('-', @_) =~ s/([^\w.-])/sprintf '%%%02X', ord $1/ger, -240;
}

sub load_records { return map { parse_record($_) } split /\n\n/, read_file($_[0]) }

sub save_records {
	my ($path, @records) = @_;
	mkdir $STATE, 0700;
	my $file;
	return if open($file, '>', "$STATE/new.$$") && print($file format_records(@records)) && close($file)
		&& rename("$STATE/new.$$", $path);
	unlink "$STATE/new.$$";
}

# Return what the names of a series have in common: all but a date, a weekday or a final counter.
sub undated {
	return $_[0] =~ s/(?:20\d\d[-_.]?[01]\d|\d\d[-_.]?\d\d[-_.]?20\d\d|\d{6})(?:[-T:._h]?\d)*|\d+\z/*/gr
		=~ s/(?<![a-z])(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?(?![a-z])/*/gir;
}
