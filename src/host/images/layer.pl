
# ---- the files that a container has written outside its mounts, and that go with it ----

my $STARTUP_SECONDS = 120;
my $RESTART_SECONDS = 3;
my $PROVEN_SECONDS  = $HOUR;
my $FEW_FILES       = 20;
my $FEW_BYTES       = 65536;
my $KEY_BYTES       = 4096;
my $TAR_BLOCK       = 512;

sub one_of { my @patterns = @_; return join '|', @patterns }

my $LIB_NAME   = 'lib(32|64|x32|exec)?';
my $PROGRAMS   = one_of("(/usr)?/s?bin", "(/usr(/local)?)?/($LIB_NAME|include)");
my $OF_PIP     = qr{/(?:site|dist)-packages/};
my $SYSTEM     = qr{^/(?:dev|proc|sys|lib/apk|var/lib/(?:apk|apt|dpkg|logrotate\S*|nginx))/};
my $SESSION_ID = qr{(?:\w*session[_-]?)?(?=[a-z]*\d)(?=\d*[a-z])(?:[\da-f]{16,}|[a-z\d]{40,})}i;
my $SESSION    = qr{/(?:flask_)?sessions?/(?:(?:[^/]+/){0,3}(?:sess_|ci_session)[a-z\d,-]{16,}|(?:\w\w?/)*$SESSION_ID)\z}i;
my $OF_EXPRESS = '{"cookie":{"originalMaxAge"';
my $TEMPORARY  = one_of(qw{\.?te?mp \w*[._]?caches?_* run node_modules \.npm \.next storage/framework});
my $LEFTOVERS  = one_of(qw{/logs?/.* \.(log[.\d]*(\.gz)?|pid|lock|sock|te?mp|swp|cache) /\.(\w+_history|viminfo|lesshst|wget-hsts) /nohup\.out
	/(core[.\d]*|heartbeat|health[a-z]*|ready)});
my $DATABASE   = qr{(?:\.(?:db|sqlite3?|rdb|aof|ibd|mdb|bolt|wt)(?:-wal|-shm|-journal)?|/0(?:0\d{4,}|\d{5})\.log)\z}i;
my $OF_USERS   = qr{/(?:uploads?|media|documents)/}i;
my $DATA_NAMES = qr{/(?:data|db|databases?|store|storage|files|backups?)/|$OF_USERS|$DATABASE}i;
my $KEY_NAMES  = qr{(?:secret|token|(?<![a-z])keys?(?![a-z]))[^/]*\z}i;
my $KEY_TEXT   = qr{PRIVATE KEY|(?<![:\w])(?=[a-z]*\d)(?=\d*[a-z])[a-z\d]{20,}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}}i;

# Users name their own files, so those names tell nothing.
sub is_scratch {
	my ($path) = @_;
	my $telling = $path =~ s{$OF_USERS.*}{/}r;
	return 1 if $telling =~ m{/(?:$TEMPORARY)/}i || $path =~ /[.]pyc\z/;
	return $telling =~ m{(?:$LEFTOVERS)\z|$SYSTEM}i && $path !~ $DATABASE || $path =~ $SESSION && $path !~ $DATA_NAMES;
}

# Some applications keep their data beside their code.
sub is_program {
	my ($path) = @_;
	return $path =~ m{^(?:$PROGRAMS)/} && $path !~ m{^(?:$PROGRAMS)/[^/]+$DATA_NAMES|$DATABASE};
}

# Run a function in a child that sees only the container's files, so that no link there leads to the host's. Return the lines
# that it prints. Of a container that does not run, it sees at most the written files. If it gets false, it must not look at any.
sub in_container {
	my ($container, $function) = @_;
	my $pid = open(my $pipe, '-|') // die "cannot start a process\n";
	if ($pid == 0) {
		alarm 60;
		# A module that Perl loads on demand would come from the container.
		local @INC = ();
		# The working directory stays outside, for head_of. So the function must use only absolute paths.
		my $root = $container->{State}{Pid} ? "/proc/$container->{State}{Pid}/root" : dig($container, 'GraphDriver.Data.UpperDir');
		$function->($root && chdir('/proc/self/fd') && chroot $root);
		close STDOUT;
		POSIX::_exit(0);
	}
	my $text = read_all($pipe);
	close $pipe or die 'cannot look into ', name_of($container), "\n";
	return split /\n/, $text;
}

# Return the start of a plain file. A container can swap it for a device, and opening one can reboot the host. So it is
# first opened as a mere path.
sub head_of {
	my ($path, $bytes) = @_;
	sysopen my $handle, $path, $O_PATH | Fcntl::O_NOFOLLOW() or return '';
	return '' if !-f $handle;
	sysopen my $file, fileno $handle, O_RDONLY | O_NONBLOCK or return '';
	my $text;
	return sysread($file, $text, $bytes) ? $text : '';
}

sub is_below { my ($path, $top) = @_; return index("$path/", $top =~ s{/*\z}{/}r) == 0 }

# Return A, C or D for each path that the container has added, changed or deleted. A name with a line break ends there with ?,
# and its change is ? too. Such a name can forge a line, but not one that leads upwards, since no directory is named "..".
sub changed_paths {
	my ($container) = @_;
	open my $diff, '-|', qw(timeout 60 docker diff), $container->{Id} or die "cannot run docker\n";
	my $last;
	my %change = map { m{^([ACD]) (/.*)} ? (($last = $2) => $1) : ("$last?" => '?') } readline $diff;
	close $diff or die 'Docker does not list the files that ', name_of($container), " has written\n";
	return %change;
}

# Tell whether a small file has a random word that is not from the container's settings.
sub has_key {
	my ($path, $settings) = @_;
	my $text = head_of($path, $KEY_BYTES);
	return length $text < $KEY_BYTES && any { index($settings, $_) < 0 } $text =~ /($KEY_TEXT)/g;
}

sub is_at_start {
	my ($time, $life) = @_;
	return any { $time >= $_ && $time < $_ + $STARTUP_SECONDS } @$life{qw(created started)};
}

# Return the changed paths that are as pip has installed them at a start, and so will again. It writes a package's list of files last.
sub files_of_pip {
	my ($change, $life) = @_;
	my %is_installed;
	for my $list (grep { m{[.]dist-info/RECORD\z} && -f && is_at_start((stat _)[9], $life) } keys %$change) {
		my $installed = (lstat $list)[9];
		my $text      = head_of($list, $BYTES_MAX);
		$is_installed{$list} = 1;
		while ($text =~ /^"?(.{1,4096}?)"?,[^,\n]*,(\d+)\r?$/mg) {
			my ($name, $size) = ($1, $2);
			# With --target, programs are not above the libraries, as the list says, but among them.
			for my $path (map { plain_path("$list/../../$_") } $name, $name =~ s{^(?:[.][.]/)+}{}r) {
				$is_installed{$path} = 1 if $change->{$path} && lstat $path && (-s _ || 0) == $size && (lstat _)[9] <= $installed;
			}
		}
	}
	return \%is_installed;
}

# Return one of the classes of unsaved_files, or nothing if the file is of no value. $life has the container's times and settings.
sub class_of_file {
	my ($path, $change, $life) = @_;
	# pip also deletes the old versions of what it installs.
	return if $change eq 'D' ? %{ $life->{of_pip} } && $path =~ $OF_PIP : $life->{of_pip}{$path};
	return is_at_start((lstat $path =~ s{[^/]*\z}{}r)[9] // 0, $life) ? () : 'deleted' if $change eq 'D';
	my ($size, $modified, $changed) = (lstat $path)[ 7, 9, 10 ];
	my $is_added = $change eq 'A';
	return $is_added && (-l _ || -f _) && !is_program($path) ? 'marker' : () if !-f _ || !$size;
	return if $path =~ m{/[.]?sessions?/} && head_of($path, length $OF_EXPRESS) eq $OF_EXPRESS;
	my $is_copy = $modified < $life->{created};
	my $written = $is_copy ? $changed : $modified;
	return 'data' if any { !is_at_start($_, $life) } $written, $changed;
	return if is_program($path);
	# A file of the image has only got another owner, unless one that is newer than the image has replaced it.
	return $modified > $life->{built} ? 'data' : () if $is_copy && !$is_added;
	return 'data'    if $path =~ $DATA_NAMES || head_of($path, 15) eq 'SQLite format 3';
	return 'changed' if !$is_added;
	return 'state'   if $written >= $life->{started} && $life->{is_restarted};
	# A key is made only once, and a new one is no replacement.
	return $path =~ $KEY_NAMES || has_key($path, $life->{settings}) ? 'data' : 'startup';
}

# The same for a stopped container whose files cannot be seen. A job that has ended well and soon has only started.
sub class_by_name {
	my ($path, $change, $life) = @_;
	return if is_program($path);
	return $change eq 'C' ? 'changed' : () if $change ne 'A';
	return ($life->{is_short_job} || $path =~ m{^/etc/}) && $path !~ /$DATA_NAMES|$KEY_NAMES/ ? 'startup' : 'data';
}

# Return the directories above a path that the container has added, the highest first.
sub added_parents {
	my ($path, $change) = @_;
	my $parent = $path =~ s{/[^/]*\z}{}r;
	return ($change->{$parent} // '') eq 'A' ? (added_parents($parent, $change), $parent) : ();
}

sub added_top { my ($path, $change) = @_; return (added_parents($path, $change), $path)[0] }

# For each added directory, return the lowest one in it that has all of these paths that are there.
sub data_directories {
	my ($change, @paths) = @_;
	my %common;
	for my $path (@paths) {
		my $common = \$common{ added_top($path, $change) };
		$$common //= added_top($path, $change) eq $path ? $path : $path =~ s{/[^/]*\z}{}r;
		$$common =~ s{/[^/]*\z}{} while !is_below($path, $$common);
	}
	return values %common;
}

# Return a few paths that cover all of these.
sub few_covering {
	my @paths = @_;
	while (@paths > $FEW_FILES) {
		my ($deepest) = sort { $b <=> $a } map {tr{/}{}} @paths;
		@paths = uniq map { tr{/}{} == $deepest ? s{/[^/]*\z}{}r || '/' : $_ } @paths;
	}
	return @paths;
}

# Return the container's mount points, with links followed, and with those that Docker has added by itself.
sub mount_points {
	my ($container) = @_;
	my @real = $container->{State}{Pid} ? read_file("/proc/$container->{State}{Pid}/mountinfo") =~ m{^(?:\S+ ){4}(/\S+)}mg : ();
	return (map {s/\\([0-7]{3})/chr oct $1/ger} @real), keys %{ $container->{HostConfig}{Tmpfs} // {} },
		map { $_->{Destination} } list_of($container->{Mounts});
}

# Return the changed paths that are in no mount, and are no scratch.
sub written_paths {
	my ($container, $change, @declared) = @_;
	my @skipped   = (@declared, mount_points($container));
	my %is_parent = map { (s{/[^/]*\z}{}r => 1) } keys %$change;
	return grep { my $path = $_; !$is_parent{$path} && !is_scratch($path) && !any { is_below($path, $_) } @skipped } sort keys %$change;
}

# Return the times of the plain files with content, by their paths, in the archive that Docker prints. Of `cp`, read only the first.
sub times_in_archive {
	my ($command, @arguments) = @_;
	open my $tar, '-|', 'docker', $command, @arguments or die "cannot run docker\n";
	my (%time_of, $extra);
	while (read($tar, my $header, $TAR_BLOCK)) {
		my ($name, $size, $modified, $type, $prefix) = unpack 'Z100 x24 Z12 Z12 x8 a x188 Z155', $header;
		my %field = (path => $prefix ? "$prefix/$name" : $name, size => oct $size, ($extra // '') =~ /^\d+ (path|size)=(.*)/mg);
		$time_of{"/$field{path}"} = oct $modified if $type eq '0' && $field{size};
		return %time_of if $command eq 'cp' && $type ne 'x';
		my ($left, $text) = ($field{size} + -$field{size} % $TAR_BLOCK, '');
		$left -= read($tar, $text, $left < $FEW_BYTES ? $left : $FEW_BYTES) || $left while $left > 0;
		$extra = $type eq 'x' ? $text : undef;
	}
	close $tar or die "Docker does not show a container's files\n";
	return %time_of;
}

# Return the lines "parent" and "data" for what a stopped container has written since its `docker diff` was saved in this
# directory. Docker reads the files, since not every storage driver shows them.
sub written_since {
	my ($directory, $container, @declared) = @_;
	my $diff    = "$directory/diff." . name_of($container);
	my $since   = (stat $diff)[9] // die "cannot read $diff\n";
	my %had     = map { ($_ => 1) } read_file($diff) =~ /^[AC] (.*)/mg;
	my $started = int(build_time($container->{State}{StartedAt}) // 0) + $RESTART_SECONDS;
	# One that keeps failing may just have started again.
	my $is_new = sub {
		my ($path, $time) = @_;
		return defined $time && ($time >= $since && $time >= $started && $time <= time + 1 || !$had{$path} && $started <= $since);
	};
	my %change = changed_paths($container);
	my @paths  = grep { $change{$_} ne 'D' } written_paths($container, \%change, @declared);
	# `cp` is quick for a few files, but also shows those of mounts.
	return if @paths <= $FEW_FILES && !any { $is_new->($_, (times_in_archive('cp', "$container->{Id}:$_", '-'))[1]) } @paths;
	my %time_of = times_in_archive('export', $container->{Id});
	@paths = few_covering(grep { $is_new->($_, $time_of{$_}) } @paths);
	return (map {"parent $_"} uniq map { added_parents($_, \%change) } @paths), map {"data $_"} @paths;
}

# Return lines "CLASS PATH". What a container writes as it starts, it usually writes again, and the step sees to the rest.
#
#   data      it would be lost
#   changed   a file of the image that was changed at a start
#   state     a file that was added, and written again at a later start
#   startup   any other that was added at a start, a link, an empty file, or a directory with many of all these
#   parent    an added directory above such a file
#   deleted   a file of the image that was deleted later
#
# Only time shows that a container has stopped adding files, so until then many count as data.
sub unsaved_files {
	my ($container, $image, @declared) = @_;
	my %change = changed_paths($container);
	my @paths  = written_paths($container, \%change, @declared);
	my %life = (built => build_time($image->{Created}) // $now, settings => "$container->{Id} " . join ' ', map { list_of($_) } $container->{Args}, $container->{Config}{Env});
	my $state = $container->{State};
	@life{qw(created started)} = map { int(build_time($_) // 0) } $container->{Created}, $state->{StartedAt};
	my $has_ended = ($state->{FinishedAt} // '') =~ /^[1-9]/;
	$life{is_restarted} = $has_ended && ($state->{Running} || $life{started} >= $life{created} + $STARTUP_SECONDS);
	$life{is_short_job} = $has_ended && !$state->{ExitCode} && build_time($state->{FinishedAt}) < $life{started} + $STARTUP_SECONDS;
	return if !@paths;
	return in_container($container, sub {
		my ($can_look) = @_;
		my %paths;
		$life{of_pip} = files_of_pip(\%change, \%life) if $can_look;
		for my $path (@paths) {
			my $class = $change{$path} eq '?' ? 'data' : ($can_look ? \&class_of_file : \&class_by_name)->($path, $change{$path}, \%life);
			push @{ $paths{$class} }, $path if $class;
		}
		my @added = map { @{ $paths{$_} // [] } } qw(startup state);
		if (@added > $FEW_FILES || $can_look && sum0(map { (lstat)[7] } @added) > $FEW_BYTES) {
			delete @paths{qw(startup state)};
			push @{ $paths{ $now - $life{created} > $PROVEN_SECONDS ? 'startup' : 'data' } }, uniq map { added_top($_, \%change) } @added;
		}
		push @{ $paths{startup} }, @{ delete $paths{changed} } if @{ $paths{changed} // [] } > $FEW_FILES;
		push @{ $paths{startup} }, @{ delete $paths{marker} // [] };
		$paths{parent} = [ uniq map { added_parents($_, \%change) } map { few_covering(@{ $paths{$_} // [] }) } qw(startup state) ];
		$paths{data} = [ data_directories(\%change, @{ $paths{data} // [] }) ];
		for my $class (sort keys %paths) {
			print "$class $_\n" for few_covering(sort @{ $paths{$class} });
		}
	});
}
