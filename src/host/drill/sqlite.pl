
# ---- SQLite's databases ----
#
# Even a reader locks such a file and writes beside it. So sqlite3, without rights, gets a copy of the live and of the restored file.

my $SQLITE_FILES_MAX = 20;
my $SQLITE_SCRATCH   = "$DISK/sqlite";
my @SQLITE_SEARCH    = qw{-xdev -type f ( -name *.db -o -name *.db3 -o -name *.sqlite -o -name *.sqlite3 ) -printf};

# Copy a database and its log from beneath a root directory, where no link leads out of it. Return the time of their last change,
# or 0 if it is no database.
sub copy_sqlite {
	my ($root, $path) = @_;
	must_run(qw(rm -rf), $SQLITE_SCRATCH);
	mkdir $SQLITE_SCRATCH, 0700 or die "cannot make a directory: $!\n";
	my $pid = open(my $pipe, '-|') // die "cannot start a process: $!\n";
	if (!$pid) {
		my $changed = 0;
		sysopen my $scratch, $SQLITE_SCRATCH, $O_PATH or POSIX::_exit(1);
		chdir '/proc/self/fd' and chroot $root or POSIX::_exit(1);
		for my $suffix ('', '-wal', '-journal') {
			last if $suffix && !$changed;
			sysopen my $mark, "$path$suffix", $O_PATH or next;
			next if !-f $mark;
			sysopen my $from, fileno $mark, O_RDONLY | O_NONBLOCK or next;
			sysread($from, my $block, $MB) or next;
			next if !$suffix && $block !~ /\ASQLite format 3\0/;
			open my $to, '>', fileno($scratch) . "/db$suffix" or POSIX::_exit(1);
			do { syswrite($to, $block) == length $block or POSIX::_exit(1) } while sysread $from, $block, $MB;
			$changed = max($changed, (stat $from)[9]);
		}
		syswrite STDOUT, $changed;
		POSIX::_exit(0);
	}
	my $changed = read_all($pipe);
	close $pipe or give_up(free_bytes($DISK) < 8 * $MB ? 'full' : 'error');
	must_run(qw(chown -R), "$NOBODY:$NOBODY", $SQLITE_SCRATCH);
	return $changed;
}

sub sqlite_query {
	my $input = with_input("$_[0]\n");
	return output_after(sub { $input->(); drop_rights() }, qw(sqlite3 -safe -batch -init /dev/null -separator), "\t", "$SQLITE_SCRATCH/db");
}

# Return the room for the copy of a piece's largest live database, with its log.
sub sqlite_bytes {
	my ($piece) = @_;
	return $piece->{sqlite_bytes} //= 2 * max(0, split ' ', run(qw(find -H), $piece->{source}, @SQLITE_SEARCH, '%s\n'));
}

sub sqlite_files_in { return map { split /\0/ } run(qw(find -H), $_[0], @SQLITE_SEARCH, '/%P\0') }

# Return the names of the files of a restored piece that may be databases, first those that the backup may have left out.
# The name of a piece that is a file is empty.
sub sqlite_names {
	my ($piece) = @_;
	return sqlite_bytes($piece) ? '' : () if -f $piece->{path};
	my @lacking = $piece->{saved}{missing} ? grep { !plain_entry($piece->{path}, $_) } sqlite_files_in($piece->{source}) : ();
	my @names   = (sort(@lacking), sort { $a cmp $b } sqlite_files_in($piece->{path}));
	return splice @names, 0, $SQLITE_FILES_MAX;
}

# Call this before the copy starts, which could change its files.
sub report_sqlite {
	my ($piece) = @_;
	my $pid = $piece->{container}{State}{Pid} or return;
	for my $name (sqlite_names($piece)) {
		my $changed = copy_sqlite("/proc/$pid/root", $piece->{mount}{Destination} . $name) or next;
		give_up('program', program => 'sqlite3') unless any { -x "$_/sqlite3" } split /:/, $ENV{PATH};
		my $live  = live_tables('sqlite', \&sqlite_query, $changed);
		my $title = $piece->{name} . $name;
		if (!plain_entry($piece->{path}, $name)) {
			report_tables($title, sub {''}, $live, name => $piece->{name}, absent => 'all') if %$live;
			next;
		}
		my $files = copy_sqlite("$DISK/data", $piece->{path} =~ s{.*/}{/}r . $name) && sqlite_query('PRAGMA quick_check;') eq "ok\n" ? 'sound' : 'damaged';
		report_tables($title, \&sqlite_query, $live, name => $piece->{name}, at => $piece->{saved}{at}, files => $files);
		$piece->{is_broken} ||= $files eq 'damaged';
	}
	must_run(qw(rm -rf), $SQLITE_SCRATCH);
}
