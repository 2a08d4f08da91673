
# ---- does a container's backup have the files that the original had at the time? ----

# vzdump leaves out the first three, and nobody misses the others.
my @VOLATILE    = qw(/tmp /var/tmp /var/run /run /dev /var/log /var/cache);
my $LOGGED_MAX  = 200;
my $MISSING_MAX = 100_000;

# Pass the path, size and times of each regular file on one file system to a function. find follows no link, even if a
# container swaps one in. Return false if the directory cannot be read.
sub list_files {
	my ($root, $mount, $visit) = @_;
	my $top  = $mount =~ s{/+\z}{}r;
	my $pipe = start_reading(sub { open STDERR, '>', '/dev/null' or die "cannot write /dev/null: $!\n" },
		'find', "$root$top/", '-xdev', '-printf', '%D %y %s %T@ %C@ %P\0');
	local $/ = "\0";
	my $first_device;
	while (my $entry = <$pipe>) {
		my ($device, $type, $size, $modified, $changed, $name) = $entry =~ /\A(\d+) (.) (\d+) (-?\d+)\S* (\d+)\S* (.*)\0\z/s or next;
		$visit->("$top/$name", $size, $modified, $changed) if $device eq ($first_device //= $device) && $type eq 'f';
	}
	close $pipe;
	return defined $first_device;
}

sub file_mark { return join ' ', $_[0] =~ s{.*/}{}sr, @_[ 1, 2 ] }

# Return how many files on one of the original's disks have not changed since the backup began, and how many of those the
# copy lacks. The copy is mounted, but does not run.
sub compare_disk {
	my ($live_root, $copy_root, $mount, $began, @skipped) = @_;
	my $skipped = join '|', map { quotemeta s{/+\z}{}r } @VOLATILE, @skipped;
	my ($files, $uncounted, %elsewhere) = (0, 0);
	list_files($live_root, $mount, sub {
		my ($path, $size, $modified, $changed) = @_;
		return if $changed >= $began || $path =~ m{\A(?:$skipped)(?:/|\z)};
		$files++;
		return if lstat("$copy_root$path") && -f _ && (-s _ || 0) == $size;
		keys %elsewhere < $MISSING_MAX ? push @{ $elsewhere{ file_mark($path, $size, $modified) } }, $path : $uncounted++;
	}) or give_up('stopped');
	# A file does not change when its directory is renamed.
	list_files($copy_root, $mount, sub { my $paths = $elsewhere{ file_mark(@_) }; shift @$paths if $paths && !is_same_in($live_root, @_) }) if %elsewhere;
	my @missing = sort map {@$_} values %elsewhere;
	detail("the backup lacks $_") for @missing[ 0 .. List::Util::min($#missing, $LOGGED_MAX - 1) ];
	return ($files, @missing + $uncounted);
}

# True if the original has this file of the copy at the same path. It is then no stand-in for a twin in another directory.
sub is_same_in {
	my ($root, $path, $size, $modified) = @_;
	return lstat("$root$path") && (lstat _)[7] == $size && (lstat _)[9] == $modified;
}
