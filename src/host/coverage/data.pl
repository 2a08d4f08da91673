
# The pieces of data on the host: databases, and what containers can write to.

my $PIECES_MAX = 120;

my @DISPOSABLE = qw(cache caches .cache tmp temp log logs transcode transcodes thumbnails node_modules);
my $DISPOSABLE = join '|', map {quotemeta} @DISPOSABLE;
my $SYSTEM_PATH = qr{
	^/(?:proc|sys|dev|run(?!/media)|tmp|boot|s?bin|lib(?:32|64|x32)?|usr(?!/local|/share)|var/(?:run|lock|log|tmp|cache))(?:/|\z)
	| ^/(?:etc|var|var/lib|var/lib/(?:docker(?:/volumes|/containers)?|containers|kubelet|dbus))?\z
	| ^/etc/(?:localtime|timezone|hosts|hostname|resolv\.conf|machine-id|passwd|group|os-release|ssl/certs)\z
}x;

# Call a function with {name, size, changed, inode} for the files beneath a real path, until it
# returns false or the time is up. Return false if they cannot be listed. No link is followed.
sub each_file {
	my ($path, $seconds, $function) = @_;
	my ($handle) = open_path($path, 0) or return;
	my $start = path_of_handle($handle);
	# Kafka and LevelDB keep data in files such as 000003.log.
	my @pruned = (qw(-name *.log ! -name 00*), map { ('-o', '-iname', $_) } @DISPOSABLE);
	my $count;
	my $status = each_part("\0", sub {
		$_[0] =~ /^(\d+) (\d+) (\d+\.\d{6})\d* (.*)/s or return 1;
		$count++;
		return $function->({ inode => $1, size => $2, changed => $3, name => $4 });
	}, qw(timeout -k 1), $seconds, qw(find -H), $start, '-xdev', '(', @pruned, ')',
		qw(-prune -o -type f -printf), '%i %s %C@ %P\0');
	return $count || $status == 0;
}

# Return the names of PostgreSQL's databases with the given numbers. Since version 12, a row of
# pg_database begins with the number and a name of 64 bytes. The file is read with its owner's rights.
sub postgresql_names {
	my ($directory, @numbers) = @_;
	my ($handle) = open_path("$directory/global/1262", 0) or return;
	return unless -f $handle;
	local $) = '65534 65534';
	local $> = (stat _)[4];
	open my $file, '<', path_of_handle($handle) or return;
	read $file, my $rows, 1e6 or return;
	return map {
		my $number = pack 'L', $_;
		(map {/^([\w.-]+)\0+\z/a} $rows =~ /\Q$number\E(?=(.{64}))/gs)[0] // ();
	} @numbers;
}

# Return the engine whose files are in a directory, and the number and names of its users' databases.
# Return nothing if the directory has much else, since a dump would not hold that.
sub database_in {
	my ($path, @files) = @_;
	my ($handle) = open_path($path, 0) or return;
	my (undef, @directories)
		= parts_of("\0", qw(timeout -k 1 5 find -H), path_of_handle($handle), qw(-xdev -maxdepth 4 -type d -printf), '%P\0');
	my ($top, $mark) = map {m{^(.*/|)(pg_multixact|performance_schema)\z}s} @directories or return;
	return if 1e6 < sum0 map { index($_->{name}, $top) == 0 ? 0 : $_->{size} } @files;
	my $is_mysql = $mark eq 'performance_schema';
	my @all = $is_mysql
		? map {m{^\Q$top\E(?!(?:mysql|sys|test|performance_schema|lost\+found)\z)(\w[^/]*)\z}} @directories
		: grep { $_ >= 16384 } map {m{^\Q$top\Ebase/(\d+)\z}} @directories;
	my @names = @all > 60 ? () : $is_mysql ? map {s/\@002d/-/gr} @all : postgresql_names("$path/$top", @all);
	return (engine => $is_mysql ? 'mysql' : 'postgresql', databases => scalar @all, names => \@names);
}

# Return what the first files beneath a path tell about it.
sub glance_at {
	my ($path) = @_;
	my @files;
	each_file($path, 5, sub { push(@files, @_) < 2000 }) or return is_present($path) ? {} : { files => 0 };
	my $is_database = any { $_->{name} =~ /(?:PG_VERSION|_fsm|ibdata1|\.ibd|\.frm)\z/ } @files;
	return { files => scalar @files, oldest => min(map { int $_->{changed} } @files), $is_database ? database_in($path, @files) : () };
}

# Return a piece of data with what its files and its mount tell about it.
sub measured {
	my ($piece) = @_;
	my $path = $piece->{paths}[0];
	my @disks = disks_of($path);
	return { %$piece, %{ unless_stuck(sub { glance_at($path) }) }, disks => \@disks, zfs => last_zfs_snapshot($path),
		mounts  => [ uniq map { $_->{point} } grep {$_} map { mount_of($_) } $path, mounted_paths($path) ],
		virtual => @disks && !grep({ !is_virtual_disk($_) } @disks) ? 1 : undef };
}

my %is_stuck;

# Like real_path, but do not hang on a dead mount, and do not wait for the same one again.
sub located {
	my ($path) = @_;
	my $point = (mount_of($path) // { point => '/' })->{point};
	return $path if $is_stuck{$path} || $is_stuck{$point};
	my $real = unless_stuck(sub { +{ path => real_path($path) } })->{path};
	$is_stuck{ $point eq '/' ? $path : $point } = 1 unless $real;
	return $real // $path;
}

# What is behind a dead mount or an untrusted link may still be there.
sub is_present {
	my ($path) = @_;
	return !unless_stuck(sub { local $! = 0; +{ gone => !open_path($path, 40) && $! == POSIX::ENOENT } })->{gone};
}

# The first of a piece's paths is the real one.
sub new_piece {
	my ($name, $path, %more) = @_;
	my $real = located($path);
	return { type => 'data', name => $name, paths => [ uniq $real, $path, mounted_paths($real) ], used => $now, %more };
}

# The settings of a cluster belong to postgres, so that account reads them.
sub postgresql_clusters {
	return unless -x "$ROOT/usr/bin/pg_lsclusters";
	return map { m{^([\d.]+) +([\w.-]+) +\d+ +(\S+) +\S+ +(/\S{1,200})} && index($3, 'recovery') < 0
			? new_piece("postgresql $1/$2", $4, service => 'postgresql') : () }
		lines_of("$LIB/opsdeck-as", qw(postgres pg_lsclusters -h));
}

sub mysql_directory {
	return '/var/lib/mysql' unless -x "$ROOT/usr/bin/my_print_defaults";
	my @settings = lines_of("$LIB/opsdeck-as", qw(mysql my_print_defaults mysqld server mariadb mariadbd));
	return (map {m{^--datadir=(/.{1,200}?)/?\z}} reverse @settings)[0] // first { -d "$ROOT$_" } '/var/lib/mariadb', '/var/lib/mysql';
}

sub host_databases {
	my %directory_of = (
		postgresql => '/var/lib/pgsql',
		mongodb    => '/var/lib/mongodb',
		influxdb   => '/var/lib/influxdb',
		slapd      => '/var/lib/ldap',
		(-e "$ROOT/usr/sbin/mariadbd" ? 'mariadb' : 'mysql') => mysql_directory(),
	);
	return postgresql_clusters(), map { new_piece($_, "$ROOT$directory_of{$_}", service => $_) }
		grep { $directory_of{$_} && is_present("$ROOT$directory_of{$_}") } sort keys %directory_of;
}

# Only these fields are asked for, since command lines, variables and other labels can hold secrets.
my $CONTAINER_FORMAT = '{"name":{{json .Name}},"runs":{{.State.Running}},"brief":{{.HostConfig.AutoRemove}},'
	. '"project":{{json (index .Config.Labels "com.docker.compose.project.working_dir")}}}'
	. '{{range .Mounts}}{{"\t"}}{{json .}}{{end}}';

# Return the name and path of a container's mount, or nothing if it has no lasting data.
sub data_of_mount {
	my ($mount, $container, $is_brief) = @_;
	my ($type, $volume, $source, $target) = map { json_string($mount, $_) } qw(Type Name Source Destination);
	return if $mount !~ /,"RW":true/ || $source !~ m{^/} || $target =~ m{^/(?:var/)?(?:run|log|cache)(?:/|\z)};
	# A name such as workout-log is more likely that of an application.
	return if any {m{(?:^|[_/]|-(?!log\z))(?:$DISPOSABLE)\z|\.sock\z|^buildx_buildkit_}i} $volume, $source, $target;
	return $source =~ s/^\Q$ROOT\E//r =~ $SYSTEM_PATH ? () : ($source, $source) if $type eq 'bind';
	return if $type ne 'volume';
	# An anonymous volume may get another name when its container is replaced.
	return ("volume $volume", $source) if $volume !~ /^[0-9a-f]{64}\z/;
	return $is_brief ? () : ("volume $target of $container", $source);
}

# Backups often stop at a mount point, so a file system within a mount is a piece by itself.
sub inner_mounts {
	my $path = located($_[0]);
	return map { ($_->{point}) x 2 } grep {
		$_->{point} ne $path && is_within($_->{point}, $path) && $_->{point} !~ m{/\.zfs/}
			&& $_->{type} =~ /^(?:ext\d|xfs|btrfs|zfs|f2fs|nfs\d?|cifs)\z/
	} mounts();
}

# Add the data of running containers to %$pieces, and of stopped ones if it is in %$known. Return
# false if the containers could not be listed.
sub add_container_data {
	my ($pieces, $known, $program) = @_;
	my ($status, @ids) = parts_of("\n", 'timeout', 15, $program, qw(ps -aq));
	return $status == 0 unless @ids;
	my @lines = lines_of($program, qw(container inspect --format), $CONTAINER_FORMAT, @ids);
	my @sources = uniq map { json_string($_, 'Source') } grep {/,"RW":true/} map { split /\t/ } @lines;
	# A container that can write to one of these directories has the host anyway.
	my $whole_system = qr{^\Q$ROOT\E/(?:etc|usr|run|var|var/run|var/lib|var/lib/docker)?\z};
	push @container_paths, located($_) for grep { m{^/} && !/$whole_system/ } sort @sources;
	for (sort @lines) {
		my ($about, @mounted) = split /\t/ or next;
		my $container = json_string($about, 'name') =~ s{^/|\.[a-z0-9]{25}\z}{}gr;
		my %path_of = map { data_of_mount($_, $container, scalar $about =~ /,"brief":true/) } @mounted;
		%path_of = (%path_of, map { inner_mounts($_) } values %path_of);
		for my $name (grep { $about =~ /,"runs":true/ || $known->{$_} } keys %path_of) {
			my $piece = $pieces->{$name} //= new_piece($name, $path_of{$name}, containers => [], projects => []);
			push @{ $piece->{containers} }, $container;
			$piece->{projects} = [ uniq @{ $piece->{projects} }, json_string($about, 'project') ];
		}
	}
	return scalar @lines;
}

# Return a record for each tool that a cron job or a timer seems to make backups with.
sub backup_jobs {
	return map { { type => 'job', name => $_ } }
		uniq map {/^backup=(.+)/} map { lines_of("$LIB/opsdeck-jobs", $_) } qw(cron timer-backups user-timers);
}

# Return the MAC addresses by which a Proxmox node may know this host.
sub mac_addresses {
	my @files = grep { !m{/net/(?:lo/|veth|docker|br-|cali|tap|fw)} } glob "$ROOT/sys/class/net/*/address";
	return uniq map { read_file($_) =~ /^((?:\w\w:){5}\w\w)$/ } @files;
}

# Return a name such as "Debian 13", for the host's page.
sub system_name {
	my %release = map { read_file($_) =~ /^(NAME|VERSION_ID)="?([\w .\/-]+)/mg } grep { -f } "$ROOT/usr/lib/os-release";
	return join(' ', grep { defined } @release{qw(NAME VERSION_ID)}) =~ s{ GNU/Linux}{}r || undef;
}

sub report_data {
	my %known = map { $_->{name} => $_ } load_records("$STATE/data");
	my (%pieces, $is_blind);
	# A question to a Docker that was stopped would start it.
	$is_blind = 1 if -d "$ROOT/var/lib/docker/volumes" && !-e "$ROOT/run/docker.pid";
	$is_blind = 1 if -e "$ROOT/run/docker.pid" && !add_container_data(\%pieces, \%known, 'docker');
	$is_blind = 1 if -x "$ROOT/usr/bin/podman" && -d "$ROOT/var/lib/containers/storage"
		&& !add_container_data(\%pieces, \%known, 'podman');
	$pieces{ $_->{name} } = $_ for host_databases();

	# Data stays for a day after its last use, since its container may be about to come back.
	$pieces{ $_->{name} } //= $_ for grep { ($is_blind || $_->{used} > $now - $DAY) && is_present($_->{paths}[0]) }
		grep { !$pieces{ $_->{name} } } values %known;
	my @pieces = @pieces{ sort { !$known{$a} <=> !$known{$b} || $a cmp $b } keys %pieces };
	my @omitted = @pieces > $PIECES_MAX ? splice @pieces, $PIECES_MAX : ();
	save_records("$STATE/data", @pieces) if @pieces || %known;

	my ($guest) = @pieces ? grep { $_ ne 'none' } lines_of('systemd-detect-virt') : ();
	print format_records((map { +{ %{ measured($_) }, used => undef } } @pieces), @pieces ? backup_jobs() : (),
		{ type => 'host', names => [ host_names() ], guest => $guest, macs => [ mac_addresses() ],
			system => system_name(), blind => $is_blind, omitted => @omitted || undef });
}

# Print the newest usable file of each series in a directory of dumps. The directory is also saved
# as a piece of data, so that the repositories are asked whether they hold it.
sub report_dumps {
	my ($account, $directory) = @_;
	return unless -s "$STATE/data";
	my ($status, @lines) = parts_of("\n", qw(timeout 50), "$LIB/opsdeck-as", $account, "$LIB/opsdeck-dumps", $directory, '--engines');
	return if $status != 0;
	my (%newest, $is_busy);
	for (@lines) {
		my ($engine, $extent, $at, $file) = m{^(\w{1,20}) (one|some|all) (\d{1,11}) \./(.{1,200})\z} or next;
		$is_busy = 1, next if $engine eq 'unread';
		next if $at < $now - $LONGEST_PAUSE || keys %newest >= 200;
		my $name = series_of_dump($file);
		$newest{$name} //= { type => 'dump', name => $name, engine => $engine, extent => $extent, at => $at };
	}
	$deadline = time + 5;
	my $piece = new_piece("dumps $directory", $directory, type => 'dumps', series => [ sort keys %newest ]);
	save_records(state_file('dumps', $directory), $piece);
	print format_records(@newest{ sort keys %newest },
		{ type => 'place', disks => [ disks_of($piece->{paths}[0]) ], busy => $is_busy });
}
