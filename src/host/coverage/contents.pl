
# What a snapshot has of each piece of data. A sample of the live files finds its place there, and
# then each live file is looked up by name and size.
#
# A job may have named the data through a link or by a relative path, so there are several places
# in a snapshot where it can be. A search is {piece, at, places, expected}. A place is {path, is_exact},
# and notes what is found there.

my $SAMPLE_SIZE = 400;

# A dump that was piped into a backup is at its top, or in borgmatic's directory.
my $PIPED_DUMP = qr{^/(?:stdin|[^/]*\.(?:p?g?sql|(?:pg)?dump)(?:\.\w+)?)\z|borgmatic/[a-z]+_databases/};

# Return a sample of the files beneath a path by their names, or undef if they cannot be listed.
# This is priority sampling: large files are always chosen, and the weight of a small one includes
# those that it stands for. The inode takes the place of a random number, to keep the choice stable.
sub sample_files {
	my ($path) = @_;
	my ($threshold, $count, @files) = (0, 0);
	my $trim = sub {
		@files     = sort { $b->{priority} <=> $a->{priority} } @files;
		$threshold = (splice @files, $SAMPLE_SIZE)[0]{priority} if @files > $SAMPLE_SIZE;
	};
	each_file($path, 60, sub {
		my ($file) = @_;
		$file->{weight}   = $file->{size} + 4096;
		$file->{priority} = $file->{weight} / (1 - POSIX::fmod($file->{inode} % 1e9 * 0.6180339887499, 1));
		push @files, $file if $file->{priority} > $threshold;
		$trim->() if @files > 2 * $SAMPLE_SIZE;
		return ++$count < 500_000;
	}) or return undef;
	$trim->();
	$_->{weight} = max($_->{weight}, $threshold) for @files;
	return { map { $_->{name} => $_ } @files };
}

# Give a piece its sample, and return that. The times of a busy file are always later than the
# snapshot, so `since` remembers how long each name is known to have existed.
sub take_sample {
	my ($piece) = @_;
	return $piece->{sample} if exists $piece->{sample};
	my $path = $piece->{paths}[0];
	$deadline = time + 100;
	$piece->{sample} = defined unless_stuck(sub { glance_at($path) })->{files} ? sample_files($path) : undef;
	# Dumps are found by the names of their series.
	$piece->{sample} //= {} if $piece->{type} eq 'dumps';
	return unless $piece->{sample};
	my $file  = state_file('sample', $path);
	my %since = map { ($_->{name} // '') => $_->{since} } load_records($file);
	my @files = values %{ $piece->{sample} };
	$_->{since} = $since{ $_->{name} } // $_->{changed} for @files;
	save_records($file, map { +{ %$_{qw(name since)} } } @files);
	return $piece->{sample};
}

# Return "/a/b", "/b" and "/" for "/a/b".
sub tails_of {
	my @names = grep {length} split m{/}, $_[0];
	return map { '/' . join '/', @names[ $_ .. $#names ] } 0 .. @names;
}

sub add_place {
	my ($index, $search, $path, $is_exact) = @_;
	if (!$search->{places}{$path}) {
		return if keys %{ $search->{places} } >= 200;
		$search->{places}{$path} = { path => $path, files => 0 };
		push @{ $index->{$path} }, $search;
	}
	$search->{places}{$path}{is_exact} ||= $is_exact;
}

# Add the places that follow from a path that the job was given. @tails are the shorter paths under
# which the snapshot may have it.
sub add_root {
	my ($index, $searches, $root, @tails) = @_;
	my $real = real_path($root);
	for my $search (@$searches) {
		for my $path (@{ $search->{piece}{paths} }) {
			add_place($index, $search, $path, 1) if is_within($root, $path);
			next unless is_within($path, $real);
			$search->{expected} = 1;
			add_place($index, $search, moved($path, $real, $_), $_ eq $root) for $root, @tails;
		}
	}
}

# Remember the newest file of each series of dumps.
sub note_dump {
	my ($place, $name, $size, $changed, $modified) = @_;
	return if !$size || keys %{ $place->{dumps} } >= 1000;
	$_ = max($_ // 0, int $modified) for $place->{dumps}{ series_of_dump($name) };
}

# Each file in the snapshot that is being searched, as "PATH" and as "PATH\0SIZE", in a Bloom filter of
# 32 MB. With a million files, it mistakes one in a million others for one of these.
my $listed;

sub bits_of { return map { hash_value("$_$_[0]") % 2**28 } 1 .. 4 }

sub is_listed { return !any { !vec $listed, $_, 1 } bits_of($_[0]) }

# Tell whether the snapshot has a live file at this path. If the file has not changed since, the sizes must agree.
sub has_file {
	my ($path, $file, $time) = @_;
	return is_listed($path) if $file->{changed} >= $time;
	return is_listed("$path\0$file->{size}") || is_listed("$path\0");
}

# The sampled files of the data that is being searched, as [SEARCH, FILE] under their base names.
my %namesakes;

# A job may have saved a copy, an LVM snapshot, or a container's view of the data. So note where else
# the snapshot has a sampled file. Of one that has been written since, only the name is known.
sub note_namesake {
	my ($path, $size, $details) = @_;
	for (@{ $namesakes{ base_name($path) } // return }) {
		my ($search, $live) = @$_;
		my ($above) = $path =~ m{^(.{0,200})/\Q$live->{name}\E\z}s or next;
		next if keys %{ $search->{others} } >= 500 && !$search->{others}{$above};
		my $is_same = $size eq $live->{size} && abs(($details->())[1] - $live->{modified}) < 1;
		$search->{others}{$above}{ $live->{name} } = $is_same if $is_same || $live->{modified} >= $search->{at};
	}
}

# If set, this function gets the arguments of note_namesake for each file of a snapshot.
my $on_file;

sub is_known_data {
	my ($path) = @_;
	return any { is_within($path, $_) } @container_paths;
}

# Note an entry of the snapshot at each place above it. For a plain file, $details is a function that
# returns its ctime and mtime. $size is empty for a further hard link, of which borg lists no size.
sub count_entry {
	my ($index, $path, $size, $details) = @_;
	my $is_noted;
	note_namesake($path, $size, $details) if $details;
	$on_file->($path, $size, $details) if $details && $on_file;
	for (my $end = length $path; $end >= 0; $end = $end ? rindex $path, '/', $end - 1 : -1) {
		my $above = substr($path, 0, $end) || '/';
		for my $search (@{ $index->{$above} // next }) {
			my $place = $search->{places}{$above};
			$place->{exists} = 1;
			next unless $details;
			$place->{files}++;
			$place->{bytes} += $size || 0;
			vec($listed, $_, 1) = 1 for $is_noted++ ? () : (bits_of($path), bits_of("$path\0$size"));
			my $name = substr($path, $end) =~ s{^/}{}r;
			my $live = $search->{piece}{sample}{$name};
			next if $live && !has_file($path, $live, $search->{at});
			note_dump($place, $name, $size, $details->()) if $search->{piece}{type} eq 'dumps' && $name =~ tr{/}{} < 4;
			next unless $live;
			$place->{found}{$name} = 1;
			next if $place->{is_exact};
			# A guessed place is proved by a file that has not changed. borg rounds to microseconds.
			my ($changed) = $details->();
			$place->{is_exact} = $size eq $live->{size} && abs($changed - $live->{changed}) < 3e-6;
		}
	}
}

sub restic_times {
	my ($json) = @_;
	return map { epoch(qq{"$_}) + (/(\.\d+)/ ? $1 : 0) } map { json_string($json, $_) } qw(ctime mtime);
}

sub list_restic {
	my ($repository, $snapshot, $index, @only) = @_;
	return each_part("\n", sub {
		my ($json) = @_;
		my ($type, $path) = $json =~ /,"type":"(\w+)","path":($JSON_STRING)/ or return 1;
		my ($size) = $json =~ /,"size":(\d{1,18})/;
		count_entry($index, unquote($path), $size // 0, $type eq 'file' && sub { restic_times($json) });
		return 1;
	}, @{ $repository->{command} }, qw(ls --no-lock --json --recursive), $snapshot->{id}, @only);
}

sub own_places { return map { $_->{path} } grep { $_->{is_exact} && $_->{files} } values %{ $_[0]{places} } }

sub is_absent { return $_[0]{piece}{type} eq 'data' && own_places($_[0]) == 0 }

# restic records the absolute paths of a job, but stores relative ones as they were given.
sub search_restic {
	my ($repository, $snapshot, $searches) = @_;
	my @roots = grep { tr{/}{} <= 32 } @{ $snapshot->{roots} };
	my %index;
	$snapshot->{piped} = any { $_ =~ $PIPED_DUMP } @roots;
	add_root(\%index, $searches, $_, tails_of($_)) for @roots;
	for my $path (keys %index) {
		next unless any { is_within($path, $_) } @roots;
		@{ $index{$path} } = grep { $_->{places}{$path}{is_exact} } @{ $index{$path} };
	}
	# Naming the places saves reading, but another account must not learn where the data is. $on_file needs all files.
	my @only   = !$on_file && $repository->{account} eq 'root' ? sort keys %index : ();
	my $status = %index || $on_file ? list_restic($repository, $snapshot, \%index, @only) : 0;
	my $has_unseen_files = !$on_file && (@only || !%index) && any { !is_known_data($_) } @roots;
	list_restic($repository, $snapshot, {}) if $status == 0 && $has_unseen_files && any { is_absent($_) } @$searches;
	return $status;
}

# borg does not record the directory of a job. Under a relative path, the data is recognised by a
# file that has not changed since.
sub search_borg {
	my ($repository, $snapshot, $searches) = @_;
	my (%index, $root, $root_count);
	for my $search (@$searches) {
		for my $path (@{ $search->{piece}{paths} }) {
			add_place(\%index, $search, $_, $_ eq $path) for tails_of($path);
		}
	}
	return each_part("\0", sub {
		my ($type, $size, $changed, $modified, $name) = $_[0] =~ /^(.) (\d{1,18}) (-?\d+\.\d+) (-?\d{1,11}) (.{1,4096})\z/s or return 1;
		my $path = $name eq '.' ? '/' : "/$name";
		if ($type eq 'd' && !($root && is_within($path, $root)) && ++$root_count <= 1000) {
			$root = $path;
			add_root(\%index, $searches, $root);
			$_->{expected} = 1 for grep { index("$_->{piece}{paths}[0]/", "$root/") >= 0 } @$searches;
		}
		$snapshot->{piped} = 1 if $size && $path =~ $PIPED_DUMP;
		count_entry(\%index, $path, $type eq 'h' ? '' : $size, $type =~ /[-h]/ ? sub { ($changed, $modified) } : undef);
		return 1;
	}, @{ $repository->{command} }, qw(list --format), '{mode:.1} {size} {ctime:%s.%f} {mtime:%s} {path}{NUL}',
		'::' . $snapshot->{archive} =~ s/([{}])/$1$1/gr);
}

# Return the percentage of a piece that is in the files which a function selects.
sub share_of {
	my ($piece, $selects) = @_;
	my @files = values %{ $piece->{sample} } or return 0;
	return int 0.5 + 100 * sum0(map { $_->{weight} } grep { $selects->() } @files) / sum0(map { $_->{weight} } @files);
}

# Tell whether a file had its present name at some time. One that was written since may be older, unless
# it was renamed last, or is a log segment that PostgreSQL has reused.
sub existed_at {
	my ($piece, $file, $time, $questions) = @_;
	return 1 if ($piece->{sample}{ $file->{name} } // {})->{since} && $piece->{sample}{ $file->{name} }{since} < $time;
	return 1 if $file->{changed} < $time;
	return 0 if $file->{changed} != $file->{modified} || $file->{name} =~ m{pg_wal/} || $$questions-- <= 0;
	my ($handle) = open_path("$piece->{paths}[0]/$file->{name}", 0) or return 0;
	my ($born) = lines_of(qw(stat -Lc %.6W), path_of_handle($handle));
	return $born && $born > 0 && $born < $time;
}

# A file that is replaced all the time always seems newer than the snapshot. So for each series and
# piece, this has {key, at, names}: the files that the last snapshot lacked, and when that was seen.
my %lacked;

# Look up each live file that has content in the place. restic cannot print a name that is not UTF-8.
sub compare_files {
	my ($piece, $place, $snapshot) = @_;
	my ($time, $key) = ($snapshot->{at}, "$snapshot->{series}\0$piece->{paths}[0]");
	my %was_there = map { $_ => 1 } $lacked{$key} && $lacked{$key}{at} < $time ? @{ $lacked{$key}{names} } : ();
	my ($missing, $questions, @examples, @names, %skipped) = (0, 500);
	my $status = walk($piece->{paths}[0], 1200, sub {
		my ($file) = @_;
		my $name = $file->{name};
		return 1 if !$file->{size} || has_file("$place->{path}/$name" =~ s{^/(?=/)|/\z}{}gr, $file, $time) || !utf8::decode(my $text = $name);
		if (my $part = disposable_part($name)) {
			$skipped{ base_name($part) } = 1 if $file->{changed} < $time && keys %skipped < 3;
			return 1;
		}
		push @names, $name if $file->{changed} >= $time && @names < 10_000;
		if (($was_there{$name} || existed_at($piece, $file, $time, \$questions)) && ++$missing <= 3) {
			push @examples, $name =~ s/^.{10,}(.{60})\z/...$1/sr =~ s/^\.{3}\K[\x80-\xbf]+//r;
		}
		return 1;
	});
	$lacked{$key} = { key => $key, at => time, names => \@names };
	# find ends with 1 if a file has vanished.
	return (missing => $missing || undef, examples => [ sort @examples ], skipped => join(', ', sort keys %skipped),
		unfinished => $status < 0 || $status > 1);
}

# Return another directory of the snapshot that seems to have most of a piece, and is not that of other
# data. It takes an unchanged file to tell that, or the same name of the directory.
sub other_path {
	my ($search, @taken) = @_;
	my ($piece, $others) = @$search{qw(piece others)};
	for my $path (grep { !is_known_data($_) } sort keys %$others) {
		next if any { is_within($path, $_) } @taken;
		my $files = $others->{$path};
		next unless base_name($path) eq base_name($piece->{paths}[0]) || any {$_} values %$files;
		return $path || '/' if share_of($piece, sub { exists $files->{ $_->{name} } }) >= 50;
	}
	return;
}

# Return the result of a search, with these keys:
#   held      the percentage of the piece that the snapshot has
#   lacking   the percentage that it lacks, not counting files that may have come later
#   files     how many files it has there, with their `bytes`; `place` is that path
#   missing   how many files it lacks, with a few `examples`; `unfinished` if not all were looked up
#   skipped   the names of a few logs and caches that it lacks
#   series    "MODIFIED NAME" for each series of dumps that it has there
#   exists    it has at least the directory
#   expected  the piece lies beneath a path of the job
#   unsure    it has the same names in a place that may or may not be the piece
#   elsewhere the path of what seems to be a copy, if it has no file in the piece's own place
sub result_of {
	my ($search, $snapshot, @taken) = @_;
	my ($piece, @places) = ($search->{piece}, grep { $_->{exists} } values %{ $search->{places} });
	for my $place (@places) {
		$place->{held} = share_of($piece, sub { $place->{found}{ $_->{name} } });
	}
	my ($best) = sort { $b->{held} <=> $a->{held} || $b->{files} <=> $a->{files} } grep { $_->{is_exact} } @places;
	my %result = (expected => $search->{expected}, elsewhere => is_absent($search) ? scalar other_path($search, @taken) : undef);
	return (%result, unsure => $search->{expected} && any { $_->{held} >= 50 } @places) unless $best;
	return (%result, %$best{qw(held files exists bytes)}, place => $best->{path},
		$piece->{type} eq 'data' && $best->{held} >= 50 ? compare_files($piece, $best, $snapshot) : (),
		lacking => share_of($piece, sub { !$best->{found}{ $_->{name} } && $_->{since} < $snapshot->{at} }),
		series  => [ map {"$best->{dumps}{$_} $_"} sort keys %{ $best->{dumps} } ]);
}

sub new_answer {
	my ($snapshot, $piece, %more) = @_;
	return { type => 'copy', name => $piece->{name}, path => $piece->{paths}[0], %$snapshot{qw(id at piped)}, %more };
}

# Return an answer for each piece, or nothing after an error. It has `unread` if the time ran out.
sub search_snapshot {
	my ($repository, $snapshot, @pieces) = @_;
	my @searches = map { { piece => $_, at => $snapshot->{at}, places => {} } } @pieces;
	($listed, %namesakes) = ('');
	for my $search (grep { $_->{piece}{type} eq 'data' } @searches) {
		push @{ $namesakes{ base_name($_->{name}) } }, [ $search, $_ ] for values %{ $search->{piece}{sample} };
	}
	my $status = ($repository->{program} eq 'restic' ? \&search_restic : \&search_borg)->($repository, $snapshot, \@searches);
	my $is_too_long = $status == 124 || $status == 137;
	return if $status != 0 && !$is_too_long;
	my @taken = map { own_places($_) } grep { $_->{piece}{type} eq 'data' } @searches;
	return map { new_answer($snapshot, $_->{piece}, result_of($_, $snapshot, @taken), unread => $is_too_long && (defined $on_file || keys %{ $_->{places} } > 0)) } @searches;
}

# Tell whether this is a name or address of this host, without asking a name server.
sub is_own_name {
	my $server = lc shift;
	return 1 if any { index("$server.", "$_.") == 0 || index("$_.", "$server.") == 0 } 'localhost', host_names();
	return $server =~ /^127\.[\d.]+\z/ || any { $_ eq $server } '::1', map {split} lines_of(qw(hostname -I));
}

sub is_this_host {
	my $server = shift =~ tr/[]//dr;
	return $server eq '' || is_own_name($server) || any { is_own_name($_) } uniq map {/^(\S+)/} lines_of(qw(getent ahosts --), $server);
}

# Return nothing for a repository on another machine.
sub disks_of_repository {
	my ($location) = @_;
	return 'unknown' if $location eq 'unknown';
	return disks_of(real_path($1)) if $location =~ m{^(?:local:|file://)?(/.*)};
	my ($service, $server, $port, $path)
		= $location =~ m{^(?:(rest|s3):(?:[a-z+]+://)?|(?:sftp|ssh):(?://)?)?(?:[^@/]*@)?(\[.*?\]|[^:/]*):?(\d*)(.*)};
	return unless is_this_host($server);
	# Another port can lead into a container, and a home can be on any disk.
	return $service || ($port || 22) != 22 || $path !~ m{^/(?![.~]/)} ? 'unknown' : disks_of(real_path($path));
}

# The declared account resolves the aliases in its configuration of ssh and rclone.
sub locations_of {
	my ($repository) = @_;
	my $location = $repository->{location};
	return $location if $location !~ ($repository->{program} eq 'restic' ? qr/^(?:sftp|rclone):/ : qr{^(?!/|file://)});
	my ($status, @found) = parts_of("\n", grep({ $_ ne '--bypass-lock' } @{ $repository->{command} }), 'locate');
	return $status == 0 && @found <= 60 ? @found : 'unknown';
}

sub key_of_answer { return "@{ $_[0] }{qw(id name path)}" }

# Bring the saved answers up to date. A snapshot is searched only once for each piece, even if a
# later one fails. After an error, the earlier answers stay for a day.
sub update_answers {
	my ($repository, $file, @pieces) = @_;
	my $all = list_snapshots($repository) or return;
	my @own = own_snapshots(@$all);
	my %saved = map { key_of_answer($_) => $_ } load_records("$file+searched");
	my (@answers, $has_failed);
	%lacked = map { $_->{key} => $_ } grep { $_->{at} > $now - 2 * $LONGEST_PAUSE } load_records("$file+lacked");
	for my $snapshot (current_snapshots(@own)) {
		if (my @new = grep { !$saved{ key_of_answer(new_answer($snapshot, $_)) } && take_sample($_) } @pieces) {
			my @found = search_snapshot($repository, $snapshot, @new) or $has_failed = 1;
			$saved{ key_of_answer($_) } = $_ for @found;
			save_records("$file+searched", values %saved);
		}
		push @answers, map { $saved{ key_of_answer($_) } // $_ } map { new_answer($snapshot, $_, unread => 1) } @pieces;
	}
	save_records("$file+searched", grep { $saved{ key_of_answer($_) } } @answers);
	save_records("$file+lacked", grep { @{ $_->{names} } } values %lacked);
	unlink grep { -M $_ > 60 } glob "$STATE/sample-*";
	return if $has_failed && -e $file && -M _ < 1;
	my @disks = uniq map { disks_of_repository($_) } locations_of($repository);
	save_records($file, @answers, { type => 'place', disks => \@disks, virtual => are_virtual(@disks),
		foreign => @$all > 0 && !@own, shared => @$all > @own, piped => max(map { $_->{at} } grep { $_->{piped} } @answers) });
}

# Run a function in a process of its own, and wait for it for a while. A large snapshot takes longer
# to list than a sweep may last, and a later sweep then finds the answers.
sub run_in_background {
	my ($lock_file, $function) = @_;
	open my $lock, '>', $lock_file or return;
	flock $lock, LOCK_EX | LOCK_NB or return;
	pipe my $ended, my $running or return;
	if ((fork // return) == 0) {
		detach($lock, $running);
		setpriority 0, 0, 10;
		alarm 3 * 3600;
		$function->();
		close $lock;
		POSIX::_exit(0);
	}
	close $running;
	vec(my $readable = '', fileno $ended, 1) = 1;
	# All repositories share twelve seconds from the start of the check.
	select $readable, undef, undef, max(2, min(12, (stat "$STATE/data")[9] + 12 - time));
}

sub new_repository {
	my ($program, $account, $location, @files) = @_;
	my @command = ("$LIB/opsdeck-as", $account, "$LIB/opsdeck-backup", $location, @files, $program,
		$program eq 'restic' ? () : '--bypass-lock');
	return { program => $program, location => $location, account => $account, command => \@command };
}

sub report_repository {
	my $repository = new_repository(@_);
	my @pieces = load_records("$STATE/data") or return;
	@container_paths = map { @{ $_->{paths} } } grep { @{ $_->{containers} } } @pieces;
	push @pieces, grep { $_->{used} > $now - 7 * $DAY } map { load_records($_) } glob "$STATE/dumps-*";
	my $file = state_file(@$repository{qw(program account location)});
	run_in_background("$file+lock", sub { update_answers($repository, $file, @pieces) });

	# Claim nothing of a repository that has not been read for two days.
	return unless -e $file && -M _ < 2;
	my @answers = load_records($file);
	my $place   = pop @answers;
	for my $piece (@answers ? @pieces : ()) {
		my @own = grep { $_->{name} eq $piece->{name} && $_->{path} eq $piece->{paths}[0] } @answers;
		print format_records({ type => 'copy', name => $piece->{name}, unread => 1 }) unless @own;
		@own = grep { $_->{files} || $_->{expected} || $_->{elsewhere} || $_->{unread} } @own;
		my %is_series = map { $_ => 1 } @{ $piece->{series} };
		$_->{series} = [ grep { $is_series{s/^\S+ //r} } @{ $_->{series} } ] for @own;
		print format_records(map { +{ %$_, map { ($_ => undef) } qw(id path piped place bytes) } } @own[ 0 .. min(7, $#own) ]);
	}
	print format_records($place);
}
