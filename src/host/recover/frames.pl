
# ---- several streams in one, for a move ----
#
# A frame is a number of pieces, each with its length in twelve bytes before it. The last has none.

sub write_all {
	my ($text) = @_;
	substr $text, 0, syswrite(STDOUT, $text) // exit(1), '' while length $text;
	return;
}

sub read_exactly {
	my ($length) = @_;
	my $text = '';
	sysread(STDIN, $text, $length - length $text, length $text) or die "the stream has ended early\n" while length $text < $length;
	return $text;
}

# Print the output of a command as a frame. If it ends with a higher status than this, the frame gets no end.
sub write_frame {
	my ($status_max, @command) = @_;
	my $pipe = start_reading(sub { }, @command);
	while (my $length = sysread $pipe, my $piece, $MB) {
		write_all(sprintf("%011d\n", $length) . $piece);
	}
	close $pipe;
	exit 1 if $? & 127 || $? >> 8 > $status_max;
	return write_all(sprintf "%011d\n", 0);
}

# Give the next frame to a command, and end with its status.
sub read_frame {
	my @command = @_;
	local $SIG{PIPE} = 'IGNORE';
	open my $pipe, '|-', @command or die "cannot run $command[0]\n";
	while (my $length = 0 + (read_exactly(12) =~ /^(0000\d{7})\n\z/ ? $1 : die "the stream is damaged\n")) {
		print {$pipe} read_exactly($length);
	}
	# tar need not read the padding at the end.
	close $pipe;
	exit($? > 0 ? 1 : 0);
}
