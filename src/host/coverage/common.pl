#!/usr/bin/perl
# opsdeck-coverage finds the data of a host, and which of its declared backups hold that data. The
# installed program consists of the files in this directory, and ends with main.pl. It needs only
# Debian's perl-base.
#
# It runs as root, but looks only at the names, sizes and times of data files, and at a server's list
# of databases and tables. It prints the names of only a few files that a backup lacks.
# Backups are listed by their declared accounts, whose output is not trusted.
use strict;
use warnings;
use Cwd qw(realpath);
use Fcntl qw(LOCK_EX LOCK_NB O_NOFOLLOW S_ISLNK);
use Hash::Util qw(hash_value);
use List::Util qw(any first max min sum0 uniq);
use POSIX ();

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

# Resolve a path in /dev or /sys. All others need real_path.
sub resolved { return realpath($_[0]) // $_[0] }

# Tell whether a path is a directory or lies beneath it.
sub is_within {
	my ($path, $directory) = @_;
	return $directory eq '/' || index("$path/", "$directory/") == 0;
}

# Run a command, and call a function for each part of its output until that returns false. Return
# the exit status, or -1 if the output was not read to its end. A part of over 1 MB is skipped.
sub each_part {
	my ($separator, $function, @command) = @_;
	my $pid = open my $pipe, '-|', @command or return -1;
	my ($rest, $is_wanted, $is_skipping) = ('', 1, 0);
	while ($is_wanted && sysread $pipe, $rest, 65536, length $rest) {
		my @parts = split /\Q$separator/, $rest, -1;
		$rest = pop @parts;
		$is_skipping = 0 if $is_skipping && defined shift @parts;
		($rest, $is_skipping) = (substr($rest, -length $separator), 1) if length $rest > 1e6;
		$is_wanted = !any { !$function->($_) } @parts;
	}
	$function->($rest) if $is_wanted && !$is_skipping && length $rest;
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
my %IS_LIST = map { $_ => 1 } qw(paths disks containers projects mounts macs names series examples tables);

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

sub series_of_dump {
	return undated($_[0] =~ s/(?:\.(?:\d\d?|gz|bz2|xz|zst|lz4))+\z//r) =~ s{\b(?:daily|weekly|monthly|last|latest)\b}{*}gr;
}

# In a child process, let go of the gate's pipes, but keep the given handles. If a descriptor were
# closed behind Perl's back, Perl would lose the exit status of the next command that gets its number.
sub detach {
	my %is_kept = map { fileno($_) => 1 } @_;
	POSIX::setsid();
	open STDIN,  '<', '/dev/null';
	open STDOUT, '>', '/dev/null';
	POSIX::dup2(0, $_) for grep { !$is_kept{$_} } 3 .. 9;
}

my $deadline = $now + 48;

# Return the record that a function makes, or an empty one if it hangs, as it may on a dead mount.
# Each call gets a part of the time that is left, so that the later ones have their turn.
sub unless_stuck {
	my ($function) = @_;
	return {} if time >= $deadline;
	pipe my $reader, my $writer or return {};
	my $pid = fork // return {};
	if ($pid == 0) {
		detach($writer);
		print $writer format_records($function->());
		close $writer;
		POSIX::_exit(0);
	}
	close $writer;
	vec(my $readable = '', fileno $reader, 1) = 1;
	if (select($readable, undef, undef, max(1, ($deadline - time) / 5)) < 1) {
		kill 'KILL', $pid;
		return {};
	}
	my $record = parse_record(join '', <$reader>);
	waitpid $pid, 0;
	return { map { ($_ => $record->{$_}) } grep { !$IS_LIST{$_} || @{ $record->{$_} } } keys %$record };
}

# ---- paths that others can change ----

# Such a handle only marks a file, so it does no harm if that is a device or a pipe.
my $O_PATH = 010000000;

# A container's root can make links in these directories that look like those of the host's root.
my @container_paths;

sub path_of_handle { return "/proc/$$/fd/" . fileno $_[0] }

# Open a path one name at a time, and return a handle and the real path. Follow up to $links symbolic
# links, but none that another account or a container could have made. Return nothing on failure.
sub open_path {
	my ($path, $links) = @_;
	my @names = grep { length && $_ ne '.' } split m{/}, $path;
	my ($real, $is_trusted) = ('', 1);
	sysopen my $handle, '/', $O_PATH or return;
	while (defined(my $name = shift @names)) {
		return open_path(join('/', $real =~ s{/[^/]*\z}{}r, @names), $links) if $name eq '..';
		my ($mode, $owner, $group) = (stat $handle)[ 2, 4, 5 ];
		my $is_shared = $mode & ($group == 0 ? 002 : 022);
		$is_trusted = 0 if ($owner != 0 && $owner != $>) || ($is_shared && !($mode & 01000));
		my $entry = path_of_handle($handle) . "/$name";
		sysopen my $next, $entry, $O_PATH | O_NOFOLLOW or return;
		if (S_ISLNK((stat $next)[2])) {
			return if !$links || !$is_trusted || $is_shared;
			return if any { is_within($real, $_) } '/proc', @container_paths;
			my $target = readlink($entry) // return;
			return open_path(join('/', $target =~ m{^/} ? () : $real, $target, @names), $links - 1);
		}
		($handle, $real) = ($next, "$real/$name");
	}
	return ($handle, $real || '/');
}

# Return a path without its links, or as it is if they cannot be trusted.
sub real_path { return (open_path($_[0], 40))[1] // $_[0] }
