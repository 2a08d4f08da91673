# pct, qm and pvenode. A guest is a hash, which all_guests describes.
use strict;
use warnings;

our (%PROGRAM, %VERB, %CREATE, %OPTION, $SHARED, $NODE);

sub all_guests {
	my @guests;
	for my $path (glob '/etc/pve/nodes/*/{lxc,qemu-server}/*.conf') {
		my ($node, $type, $id) = $path =~ m{([^/]+)/(lxc|qemu)[^/]*/(\d+)\.conf\z} or next;
		my ($current, $sections) = read_file($path) =~ /\A(.*?)(\n\[.*|)\z/s;
		my ($host) = read_file("$SHARED/hosts/$id") =~ /(\S+)/;
		push @guests, {
			vmid => $id + 0, node => $node, type => $type, path => $path, kind => $type eq 'lxc' ? 'CT' : 'VM',
			config   => {$current =~ /^(\w+): (.*)/mg},
			description => join('', $current =~ /^#.*\n/mg),
			sections => $sections,    # the text of its snapshots
			host     => $host,        # its host in the lab, if it has one
			# All files in which that host differs from its image. Change them only while it is stopped.
			files => $host && "/run/lab/hosts/$host/upper",
		};
	}
	return @guests;
}

sub guests_on { return grep { $_->{node} eq $_[0] } all_guests() }

sub find_guest {
	my ($node, $type, $id) = @_;
	my ($guest) = grep { $_->{type} eq $type && $_->{vmid} eq $id } guests_on($node);
	return $guest // die "Configuration file 'nodes/$node/" . ($type =~ s/qemu/qemu-server/r) . "/$id.conf' does not exist\n";
}

sub as_lines { return join '', map {"$_: $_[0]{$_}\n"} sort keys %{$_[0]} }
sub save_config { write_file($_[0]{path}, $_[0]{description} . as_lines($_[0]{config}) . $_[0]{sections}) }
sub pid_file { return "$SHARED/running/$_[0]{vmid}" }
sub is_running { return -e pid_file(@_) }
sub need_unlocked { die "$_[0]{kind} is locked ($_[0]{config}{lock})\n" if $_[0]{config}{lock} }
sub need_quorum { die "cluster not ready - no quorum?\n" if !is_quorate() }

sub guest_task {
	my ($guest, $verb, $work) = @_;
	task(($guest->{type} eq 'lxc' ? 'vz' : 'qm') . $verb, $guest->{vmid}, $work);
}

# Return the guest's entry in the lists of the API.
sub summary {
	my ($guest) = @_;
	my $config = $guest->{config};
	my $started = (stat pid_file($guest))[9];
	return {
		vmid => $guest->{vmid} + 0, type => $guest->{type}, name => $config->{hostname} // $config->{name},
		maxmem => ($config->{memory} // 512) << 20, maxdisk => 8 << 30,
		$config->{lock} ? (lock => $config->{lock}) : (),
		$started ? (status => 'running', uptime => time - $started + 1, mem => 60 << 20, pid => 0 + read_file(pid_file($guest)))
			: (status => 'stopped', uptime => 0, mem => 0),
	};
}

$VERB{config} = sub { print as_lines($_[0]{config}) };
$VERB{status} = sub { print as_lines($OPTION{verbose} ? summary(@_) : {status => summary(@_)->{status}}) };

$VERB{set} = sub {
	my ($guest) = @_;
	need_unlocked($guest);
	delete @{$guest->{config}}{split /,/, delete $OPTION{delete} // ''};
	@{$guest->{config}}{keys %OPTION} = values %OPTION;
	save_config($guest);
};

$VERB{unlock} = sub {
	delete $_[0]{config}{lock};
	save_config(@_);
};

# A story makes a start fail by creating the file NUMBER.broken.
$VERB{start} = sub {
	my ($guest) = @_;
	die "$guest->{kind} $guest->{vmid} already running\n" if is_running($guest);
	need_quorum();
	guest_task($guest, 'start', sub {
		need_unlocked($guest);
		die "startup for container '$guest->{vmid}' failed\n" if -e "$SHARED/$guest->{vmid}.broken";
		machine('start', $guest->{host}) if $guest->{host};
		write_file(pid_file($guest), start_container($guest) // $$);
	});
};

for my $verb (qw(shutdown stop)) {
	$VERB{$verb} = sub {
		my ($guest) = @_;
		my $end = time + ($OPTION{timeout} // 60);
		die "$guest->{kind} $guest->{vmid} not running\n" if !is_running($guest);
		guest_task($guest, $verb, sub {
			need_unlocked($guest);
			stop_container($guest) if volume_keys($guest);
			$guest->{host} ? machine($verb, $guest->{host}) : unlink pid_file($guest);
			pause() while is_running($guest) && time < $end;
			die "container did not stop\n" if is_running($guest);
		});
	};
}

$VERB{reboot} = sub { $VERB{$_}->(@_) for qw(shutdown start) };

$VERB{migrate} = sub {
	my ($guest, $target) = @_;
	my $restarts = is_running($guest) && $guest->{type} eq 'lxc';
	need_quorum();
	need_unlocked($guest);
	die "target node '$target' is not online\n" if !is_online($target);
	die "can't migrate running container without --online or --restart\n" if $restarts && !$OPTION{restart};
	$VERB{shutdown}->($guest) if $restarts;
	rename $guest->{path}, $guest->{path} =~ s{/$NODE/}{/$target/}r or die "$!\n";
	$VERB{start}->($guest) if $restarts;
	print "migration finished successfully\n";
};

sub list_guests {
	my ($type) = @_;
	my @rows = map { summary($_) } grep { $_->{type} eq $type } guests_on($NODE) or return;
	if ($type eq 'lxc') {
		printf "%-10s %-10s %-12s %-20s\n", @$_
			for [qw(VMID Status Lock Name)], map { [@$_{qw(vmid status)}, $_->{lock} // '', $_->{name}] } @rows;
	} else {
		printf "%10s %-20s %-10s %-10s %12s %-10s\n", @$_ for [qw[VMID NAME STATUS MEM(MiB) BOOTDISK(GiB) PID]],
			map { [@$_{qw(vmid name status)}, $_->{maxmem} >> 20, '8.00', $_->{pid} // 0] } @rows;
	}
}

sub run_verb {
	my ($type, $verb, $id, @words) = @_;
	return list_guests($type) if $verb eq 'list';
	if (my $create = $CREATE{"$type $verb"}) {
		$create->($id, @words);
	} else {
		($VERB{$verb} // die "ERROR: unknown command '$verb'\n")->(find_guest($NODE, $type, $id), @words);
	}
	update_guest_lists() if $verb !~ /^(?:status|config|exec|guest)\z/;
}

$PROGRAM{pct} = sub { run_verb('lxc', @_) };
$PROGRAM{qm} = sub { run_verb('qemu', @_) };

# This succeeds even if a guest does not start.
sub start_all {
	pause() until is_quorate();
	for my $guest (grep { !is_running($_) } guests_on($NODE)) {
		next if !$OPTION{force} && !$guest->{config}{onboot};
		next if $OPTION{vms} && $OPTION{vms} !~ /\b$guest->{vmid}\b/;
		print "Starting $guest->{kind} $guest->{vmid}\n";
		eval { $VERB{start}->($guest); 1 } or warn "Starting $guest->{kind} $guest->{vmid} failed: $@";
	}
}

sub stop_all {
	$OPTION{timeout} //= 180;
	for my $guest (grep { is_running($_) } guests_on($NODE)) {
		delete $guest->{config}{lock};
		eval { $VERB{shutdown}->($guest); 1 } or $VERB{stop}->($guest);
	}
}

$PROGRAM{pvenode} = sub {
	my %work = (startall => \&start_all, stopall => \&stop_all);
	task($_[0], '', $work{$_[0]} // die "ERROR: unknown command 'pvenode @_'\n");
};

1;
