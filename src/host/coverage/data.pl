
# The pieces of data on the host: databases, and what containers can write to.

my $PIECES_MAX = 120;

my @DISPOSABLE = qw(cache caches .cache tmp temp log logs transcode transcodes thumbnails node_modules);
my $DISPOSABLE = join '|', map {quotemeta} @DISPOSABLE;
my $SYSTEM_PATH = qr{
	^/(?:proc|sys|dev|run(?!/media)|boot|(?:usr/)?(?:s?bin|lib(?:32|64|x32|exec)?)|usr/include|var/(?:run|lock))(?:/|\z)
	| ^/(?:etc|usr|tmp|tmp/\.X11-unix|var|var/log|var/lib|var/lib/(?:docker(?:/volumes|/containers)?|containers|kubelet|dbus))?\z
	| ^/etc/(?:localtime|timezone|hosts|hostname|resolv\.conf|machine-id|passwd|group|os-release|ssl/certs)\z
}x;

# Call a function with {name, size, changed, modified, inode} for the files beneath a real path, until
# it returns false or the time is up. Return the exit status of find, or -1. No link is followed.
sub walk {
	my ($path, $seconds, $function, @conditions) = @_;
	my ($handle) = open_path($path, 0) or return -1;
	return each_part("\0", sub {
		$_[0] =~ /^(\d+) (\d+) (\d+\.\d{6})\d* (-?\d+\.\d{6})\d* (.*)/s or return 1;
		return $function->({ inode => $1, size => $2, changed => $3, modified => $4, name => $5 });
	}, qw(timeout -k 1), $seconds, qw(find -H), path_of_handle($handle), '-xdev', @conditions, qw(-type f -printf), '%i %s %C@ %T@ %P\0');
}

# Like walk, but without logs and caches. Return false if the files cannot be listed.
sub each_file {
	my ($path, $seconds, $function) = @_;
	# Kafka and LevelDB keep data in files such as 000003.log.
	my @pruned = (qw(-name *.log ! -name 00*), map { ('-o', '-iname', $_) } @DISPOSABLE);
	my $count;
	my $status = walk($path, $seconds, sub { $count++; $function->(@_) }, '(', @pruned, qw{) -prune -o});
	return $count || $status == 0;
}

# Return the part of a file's name by which each_file leaves it out, or nothing.
sub disposable_part {
	return $_[0] =~ m{^((?:.*?/)??(?:$DISPOSABLE))(?:/|\z)}si ? $1 : $_[0] =~ m{(?:^|/)(?!00)[^/]*\.log(?:/|\z)} ? '*.log' : ();
}

# Return what the first files beneath a path tell about it.
sub glance_at {
	my ($path) = @_;
	my @files;
	each_file($path, 5, sub { push(@files, @_) < 2000 }) or return is_present($path) ? {} : { files => 0 };
	my $has_others;
	walk($path, 5, sub { $has_others = 1; 0 }) unless @files;
	my $is_database = any { $_->{name} =~ /(?:PG_VERSION|_fsm|ibdata1|\.ibd|\.frm)\z/ } @files;
	return { files => scalar @files, only_logs => $has_others, oldest => min(map { int $_->{changed} } @files),
		$is_database ? database_in($path) : () };
}

# Return a piece of data with what its files and its mount tell about it.
sub measured {
	my ($piece) = @_;
	my $path = $piece->{paths}[0];
	my @disks = disks_of($path);
	return { %$piece, %{ unless_stuck(sub { glance_at($path) }) }, disks => \@disks, zfs => last_zfs_snapshot($path),
		mounts  => [ uniq map { $_->{point} } grep {$_} map { mount_of($_) } $path, mounted_paths($path) ],
		virtual => are_virtual(@disks) };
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
	. '"image":{{json .Config.Image}},"project":{{json (index .Config.Labels "com.docker.compose.project.working_dir")}}}'
	. '{{range .Mounts}}{{"\t"}}{{json .}}{{end}}';

# Return the name and path of a container's mount, and whether its name suggests logs or a cache.
# Return nothing if it has no lasting data.
sub data_of_mount {
	my ($mount, $container, $is_brief) = @_;
	my ($type, $volume, $source, $target) = map { json_string($mount, $_) } qw(Type Name Source Destination);
	return if $mount !~ /,"RW":true/ || $source !~ m{^/} || $target =~ m{^/(?:var/)?run(?:/|\z)|\.sock\z} || $source =~ /\.sock\z/;
	# A name such as workout-log is more likely that of an application.
	my $is_disposable = $target =~ m{^/(?:var/)?(?:log|cache)(?:/|\z)}
		|| any {m{(?:^|[_/]|-(?!log\z))(?:$DISPOSABLE)\z|^buildx_buildkit_}i} $volume, $source, $target;
	if ($type eq 'bind') {
		my $path = $source =~ s/^\Q$ROOT\E//r;
		return $path =~ $SYSTEM_PATH ? () : ($source, $source, $is_disposable || scalar $path =~ m{^/(?:tmp|var/(?:log|tmp|cache))(?:/|\z)});
	}
	return if $type ne 'volume';
	# An anonymous volume may get another name when its container is replaced.
	return ("volume $volume", $source, $is_disposable) if $volume !~ /^[0-9a-f]{64}\z/;
	return $is_brief ? () : ("volume $target of $container", $source, $is_disposable);
}

# What is not examined, by its name. The values are records of the type "omission".
my %omissions;

sub note_omission {
	my ($name, $why, %more) = @_;
	$omissions{$name} //= { type => 'omission', name => $name, why => $why, %more };
	return;
}

# Return the program with which the container of an image makes backups, or nothing.
sub backup_tool_of {
	my $name = base_name($_[0] =~ s/@.*//sr) =~ s/:.*//sr;
	return $name =~ /^([\w.-]{0,40}(?:restic|rustic|backrest|borg|kopia|duplic(?:ati|acy|ity)|zerobyte|rsnapshot|backup)[\w.-]{0,40})\z/a;
}

# Return the paths of a container's data by their names, and note what is left out.
sub data_of_container {
	my ($container, $about, @mounted) = @_;
	my (%path_of, @disposable);
	for (@mounted) {
		my ($name, $path, $is_disposable) = data_of_mount($_, $container, scalar $about =~ /,"brief":true/) or next;
		$is_disposable ? push @disposable, $name : ($path_of{$name} = $path);
	}
	note_omission($_, 'name', only => %path_of ? undef : $container) for @disposable;
	note_omission("container $container", 'tool', tool => $_) for backup_tool_of(json_string($about, 'image'));
	return %path_of, map { inner_mounts($_) } values %path_of;
}

# Accounts keep the volumes of their own containers in their homes, where root does not look.
sub note_rootless_containers {
	my $found = unless_stuck(sub { +{ names => [ map {m{/home/([^/]+)/}} glob "$ROOT/home/*/.local/share/{docker,containers/storage}/volumes/*/_data" ] } });
	note_omission("containers of $_", 'rootless') for @{ $found->{names} // [] };
	return;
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
		next if $container =~ /^opsdeck-drill-/;
		my %path_of = data_of_container($container, $about, @mounted);
		for my $name (keys %path_of) {
			if ($about !~ /,"runs":true/ && !$known->{$name}) {
				note_omission($name, 'stopped');
				next;
			}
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

# Proxmox Backup Server leaves out what a .pxarexclude names in its own directory, or beneath it.
# Return the first such file above or within a piece. Its patterns are not read.
sub search_exclude_file {
	my ($piece) = @_;
	my $path = $piece->{paths}[0];
	my @above = map { my @names = split m{/}; map { join '/', @names[ 0 .. $_ ], '.pxarexclude' } 0 .. $#names } @{ $piece->{paths} };
	my $file = first { (lstat)[7] } @above;
	if (!$file) {
		my ($handle) = open_path($path, 0) or return;
		my ($status, $name) = parts_of("\0", qw(timeout -k 1 600 find -H), path_of_handle($handle),
			qw(-xdev -ignore_readdir_race -name .pxarexclude ! -empty -printf %P\0 -quit));
		return if !$name && $status != 0 && $status != 1;
		$file = $name && "$path/$name";
	}
	return { path => $path, searched => 1, excludes => $file && $file =~ s/^.{10,}(.{100})\z/...$1/sr =~ s/^\.{3}\K[\x80-\xbf]+//r };
}

# Give the pieces of a container the keys `searched` and `excludes`. A large tree may outlast a sweep.
sub add_exclude_files {
	my @pieces = grep { $_->{files} && !any {/^server /} @{ $_->{disks} } } @_ or return;
	my $file = "$STATE/excludes";
	run_in_background("$file+lock", sub { save_records($file, map { search_exclude_file($_) } @pieces) });
	my %found = map { $_->{path} => $_ } -e $file && -M _ < 2 ? load_records($file) : ();
	@$_{qw(searched excludes)} = @{ $found{ $_->{paths}[0] } // {} }{qw(searched excludes)} for @pieces;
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

	# Data stays for a day after its last use, since its container may be about to come back. A move leaves it empty.
	my $has_files = sub { my ($path) = @_; my $seen = unless_stuck(sub { glance_at($path) }); $seen->{only_logs} || ($seen->{files} // 1) };
	$pieces{ $_->{name} } //= $_ for grep { is_present($_->{paths}[0]) && ($is_blind || $_->{used} > $now - $DAY && $has_files->($_->{paths}[0])) }
		grep { !$pieces{ $_->{name} } } values %known;
	my @pieces = @pieces{ sort { !$known{$a} <=> !$known{$b} || $a cmp $b } keys %pieces };
	my @omitted = @pieces > $PIECES_MAX ? splice @pieces, $PIECES_MAX : ();
	save_records("$STATE/data", @pieces) if @pieces || %known;

	my ($guest) = @pieces ? grep { $_ ne 'none' } lines_of('systemd-detect-virt') : ();
	my @measured = map { +{ %{ measured($_) }, used => undef } } @pieces;
	save_records("$STATE/tables", { tables => [ map { @{ $_->{tables} // [] } } @measured ] }) if @pieces;
	add_exclude_files(@measured) if ($guest // '') eq 'lxc' || read_file("$ROOT/proc/1/environ") =~ /(?:^|\0)container=lxc/;
	note_rootless_containers();
	print format_records(@measured, @omissions{ grep { !$pieces{$_} } sort keys %omissions }, @pieces ? backup_jobs() : (),
		{ type => 'host', names => [ host_names() ], guest => $guest, macs => [ mac_addresses() ],
			system => system_name(), blind => $is_blind, omitted => @omitted || undef });
}

# Print the newest usable file of each series in a directory of dumps, with those of the host's tables
# that it holds. The directory is also saved as a piece of data, so that the repositories are asked for it.
sub report_dumps {
	my ($account, $directory) = @_;
	return unless -s "$STATE/data";
	my ($status, @lines) = parts_of("\n", qw(timeout 50), "$LIB/opsdeck-as", $account, "$LIB/opsdeck-dumps", $directory, '--engines');
	return if $status != 0;
	my %is_live = map { $_ => 1 } map { split m{[ /]} } map { @{ $_->{tables} } } load_records("$STATE/tables");
	my (%newest, $is_busy);
	for (@lines) {
		my ($engine, $extent, $bytes, $tables, $server, $verdict, $at, $file)
			= m{^(\w{1,20}) (one|some|all) (\d{1,18}) (\S+) ([\w.:-]{1,100}) (\w+) (\d{1,11}) \./(.{1,200})\z}a or next;
		$is_busy = 1, next if $engine eq 'unread';
		next if $at < $now - $LONGEST_PAUSE || keys %newest >= 200;
		my $name = series_of_dump($file);
		$newest{$name} //= { type => 'dump', name => $name, engine => $engine, extent => $extent, at => $at, bytes => $bytes || undef,
			opaque => $verdict eq 'opaque' || undef,
			$server eq '-' ? () : $engine eq 'postgresql' ? (version => $server) : is_own_name($server) ? () : (server => $server),
			holds => $tables eq '?' ? undef : join ' ', '-', grep { $is_live{$_} } split /,/, $tables };
	}
	$deadline = time + 5;
	my $piece = new_piece("dumps $directory", $directory, type => 'dumps', series => [ sort keys %newest ]);
	save_records(state_file('dumps', $directory), $piece);
	my @disks = disks_of($piece->{paths}[0]);
	print format_records(@newest{ sort keys %newest }, { type => 'place', disks => \@disks, virtual => are_virtual(@disks), busy => $is_busy });
}
