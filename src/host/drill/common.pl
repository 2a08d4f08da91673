
# ---- opsdeck-drill ----
#
# A drill restores a Compose project from its backups, starts that copy in isolation, counts what the copy and the live
# project have, and removes the copy. It reports facts, and the check drills judges them. main.pl has the sequence.
#
# The installed program begins with common.pl and projects.pl of opsdeck-images, and without_rights.pl.

use List::Util qw(max);

$STATE        = '/var/lib/opsdeck-drill';
$UNPRIVILEGED = "$LIB/unprivileged-drill.pl";

# The name of the unit, the network, its bridge and the label. The name of each container begins with it.
my $DRILL = 'opsdeck-drill';
# The copy's file system. Backup jobs leave out /run, and a reboot empties it.
my $DISK = "/run/$DRILL";
# The facts of the present drill. While this file exists, there may be something to clean up.
my $FACTS = "$STATE/current";
# For each image that a rehearsal has pulled, a file with its name. steps/image_updates.sh looks here too.
my $PULLED = "$STATE/pulled";
my $MB     = 1 << 20;
# The mounts and tables that the operator has left out.
my @without;

# On a Proxmox node, guests are drilled too; see guests/drill.pl. A guest's number stands in place of a project's directory.
sub is_node  { return -e '/etc/pve/.members' }
sub is_guest { return $_[0] =~ /\A\d+\z/ }

# Like to_json, for texts that are UTF-8 already.
sub as_json { return to_json($_[0]) =~ s/\\u00([89a-f][0-9a-f])/chr hex $1/ger }

sub write_file {
	my ($mode, $path, $text) = @_;
	open my $file, $mode, $path or die "cannot write $path: $!\n";
	print {$file} $text and close $file or die "cannot write $path: $!\n";
}

# Report a fact. It leaves the host, so it has only names of the project's parts, counts and fixed words.
sub fact {
	my ($type, %fields) = @_;
	write_file('>>', $FACTS, to_json({ %fields, type => $type }) . "\n");
}

# Write a line to the log, which stays on the host. It is the place for names from the application's data.
sub detail { print STDERR $_[0] =~ s/[^ -~]/?/gr, "\n" }

# End the drill, because it cannot go on. The unit cleans up.
sub give_up {
	my ($why, %fields) = @_;
	fact('obstacle', %fields, why => $why);
	exit 0;
}

# Start a command, and return a pipe with its output. The function $prepare first runs in the new process.
sub start_reading {
	my ($prepare, @command) = @_;
	my $pid = open(my $pipe, '-|') // die "cannot start $command[0]: $!\n";
	return $pipe if $pid;
	eval { $prepare->(); exec { $command[0] } @command or die "cannot run $command[0]: $!\n" } or print STDERR $@;
	POSIX::_exit(127);
}

# Return the output of a command, and leave its status in $?. Only the unit limits its time.
sub output_after {
	my $pipe = start_reading(@_);
	my $text = read_all($pipe);
	close $pipe;
	return $text;
}

sub run { return output_after(sub { }, @_) }

sub must_run {
	my $text = run(@_);
	die "@_[ 0, 1 ] has failed\n" if $?;
	return $text;
}

# Return a function for start_reading that gives the command this input.
sub with_input {
	my ($text) = @_;
	return sub {
		open my $file, '+>', undef or die "cannot make a temporary file: $!\n";
		print {$file} $text and seek $file, 0, 0 or die "cannot write a temporary file: $!\n";
		open STDIN, '<&', $file or die "cannot read a temporary file: $!\n";
	};
}

# Return the path of a file or directory beneath $top, or undef if it is something else or a link leads to it.
sub plain_entry {
	my ($path, $place) = @_;
	for my $name (grep {length} split m{/}, $place) {
		return undef if $name eq '.' || $name eq '..' || !lstat($path .= "/$name") || !(-d _ || -f _);
	}
	return $path;
}

sub free_bytes {
	my ($blocks, $size) = split ' ', must_run(qw(stat -f -c), '%a %S', $_[0]);
	return $blocks * $size;
}

sub pause { select undef, undef, undef, $_[0] }    ## no critic (ProhibitSleepViaSelect)

# Ask Docker through its socket, and return the answer or die. A command line would show the variables of a container to everybody.
sub call_docker {
	my ($method, $path, $body) = @_;
	require IO::Socket::UNIX;
	my $socket = IO::Socket::UNIX->new(Peer => '/var/run/docker.sock') or die "Docker does not answer\n";
	$body //= '';
	print {$socket} "$method $path HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: ", length $body, "\r\n\r\n$body";
	my ($status, $answer) = read_all($socket) =~ /\A\S+ (\d+).*?\r\n\r\n(.*)/s or die "Docker does not answer\n";
	die "Docker refuses $path: $answer\n" if $status >= 300;
	return from_json($answer);
}

sub service_of { return compose_label($_[0], 'service') }

sub mounts_of { return grep { $_->{Type} eq 'bind' || $_->{Type} eq 'volume' } @{ $_[0]{Mounts} // [] } }
