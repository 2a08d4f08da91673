
# ---- does a copy run what the original runs? ----
#
# All that a guest prints is hostile. Only names of a fixed form are taken from it, and it gets no file of the node.

my $BOOT_SECONDS   = 300;
my $STEADY_SECONDS = 5;
my $UNIT           = qr/\w[\w:.@-]{0,100}\.service/a;
# These belong to the system, to a login or to the network.
my $SYSTEM_UNIT = qr/\A(?:systemd-|user@|[\w-]*getty|sshd?@|run-|dbus|networking\.|ifup|NetworkManager|dhc[lp]|wpa_)/;
my @NETWORK_WAITS = map {"$_-wait-online.service"} qw(systemd-networkd NetworkManager ifupdown);

sub quietly {
	my ($seconds, @command) = @_;
	return output_after(sub { open STDERR, '>', '/dev/null' or die "cannot write /dev/null: $!\n" }, qw(timeout -k 5), $seconds, @command);
}

sub run_in { my ($number, @command) = @_; return quietly(150, qw(pct exec), $number, '--', @command) }

sub init_of { return (proxmox(qw(pct status), $_[0], qw(--verbose 1)) =~ /^pid: (\d+)$/m)[0] }

# Call a function until it returns true, or the time is over. Return its last result.
sub await {
	my ($seconds, $test) = @_;
	my ($end, $result) = (time + $seconds);
	pause(2) while !($result = $test->()) && time < $end;
	return $result;
}

# Return the running services of a container, or undef if it has no systemd that answers.
sub running_services {
	my $list = run_in($_[0], qw(systemctl list-units --type=service --state=running --plain --no-legend));
	return $? ? undef : [ grep {defined} (grep { !/$SYSTEM_UNIT/ } $list =~ /^\s*($UNIT)\s/mg)[ 0 .. 199 ] ];
}

# Return the process of each service that runs. One that the copy need not run gets the word "exempt": a timer's job, or one
# that has no file there. If the original's file is older than the backup, the comparison of the files has said so.
sub service_processes {
	my ($number, @units) = @_;
	my %processes;
	for (split /\n\n/, run_in($number, qw(systemctl show -p), 'Id,LoadState,SubState,MainPID,TriggeredBy', '--', @units)) {
		my %unit = /^(\w+)=(.*)/mg;
		next if !$unit{Id};
		$processes{ $unit{Id} } = "pid $unit{MainPID}" if ($unit{SubState} // '') eq 'running';
		$processes{ $unit{Id} } = 'exempt' if ($unit{LoadState} // '') eq 'not-found' || ($unit{TriggeredBy} // '') =~ /\.timer\b/;
	}
	return \%processes;
}

# Return the services that do not run, or that keep starting again.
sub unsteady {
	my ($number, @units) = @_;
	my $before = service_processes($number, @units);
	pause($STEADY_SECONDS);
	my $after = service_processes($number, @units);
	return grep { !$after->{$_} || $after->{$_} ne ($before->{$_} // '') } @units;
}

# Return the TCP ports on which a container listens, without those that the kernel has chosen.
sub open_ports {
	my $sockets = join '', map { read_file("/proc/$_[0]/net/$_") } qw(tcp tcp6);
	return uniq grep { $_ < 32768 } map {hex} $sockets =~ /^\s*\d+: \w+:(\w{4}) \w+:\w+ 0A /mg;
}

# Return how often a container has tried to reach an address for which it has no route.
sub network_attempts {
	my ($init) = @_;
	my ($names, $values) = map { [split] } read_file("/proc/$init/net/snmp") =~ /^Ip: (.*)/mg;
	my %counts = map { ($names->[$_] => $values->[$_]) } 0 .. $#{ $values // [] };
	return sum0 $counts{OutNoRoutes} // 0, read_file("/proc/$init/net/snmp6") =~ /^Ip6OutNoRoutes\s+(\d+)/m;
}

sub live_addresses {
	my ($guest, $init) = @_;
	my %is_interface = map { ($_ => 1) } $guest->{text} =~ /^net\d+: (?:.*,)?name=([^,\n]+)/mg;
	my @rows = map { [split] } split /\n/, quietly(20, 'nsenter', "--net=/proc/$init/ns/net", qw(ip -o address show scope global));
	return map { $_->[3] =~ m{\A([\da-f.:]+)/} } grep { $is_interface{ $_->[1] } } @rows;
}

# A service may listen on the original's address. The copy gets that on its loopback interface, which leads nowhere.
sub lend_addresses {
	my ($init, @addresses) = @_;
	open my $network, '<', "/proc/$init/ns/net" or return;
	give_up('network') if (stat $network)[1] == (stat '/proc/self/ns/net')[1];
	quietly(20, 'nsenter', "--net=/proc/$$/fd/" . fileno $network, qw(ip address add), $_, qw(dev lo)) for @addresses;
	close $network;
}

# Return what the copy is compared with.
sub look_at_container {
	my ($guest) = @_;
	my $init    = init_of($guest->{number}) // give_up('stopped');
	my $units   = running_services($guest->{number});
	return {
		units     => $units && [ grep { !is_omitted($guest, $_) } @$units ],
		ports     => [ grep { !is_omitted($guest, "port $_") } open_ports($init) ],
		addresses => [ live_addresses($guest, $init) ],
	};
}

# Start a service once more, and alone. That shows whether it fails without even asking for the network.
sub retry_service {
	my ($number, $init, $unit) = @_;
	my $attempts = network_attempts($init);
	run_in($number, 'systemctl', $_, '--', $unit) for qw(reset-failed restart);
	return 1 unless unsteady($number, $unit);
	fact('shortfall', what => 'service', name => $unit, networked => network_attempts($init) > $attempts ? 1 : undef);
	detail($_) for "---- $unit", grep {defined} (split /\n/, run_in($number, qw(journalctl -b --no-pager -n 30 -u), $unit))[ 0 .. 39 ];
	return 0;
}

sub compare_services {
	my ($number, $init, @units) = @_;
	my $has_answered = await($BOOT_SECONDS, sub { running_services($number) || !-e "/proc/$init" });
	return fact('shortfall', what => 'boot') if !$has_answered || !-e "/proc/$init";
	await($BOOT_SECONDS, sub {
		run_in($number, qw(systemctl stop --no-block), @NETWORK_WAITS);
		return run_in($number, qw(systemctl is-system-running)) =~ /^(?:running|degraded|maintenance)/;
	});
	return unless @units;
	my @failed = grep { !retry_service($number, $init, $_) } unsteady($number, @units);
	fact('running', services => scalar grep { $_ ne 'exempt' } values %{ service_processes($number, @units) }) unless @failed;
}

sub try_container {
	my ($number, $live) = @_;
	my $init = init_of($number) // return fact('shortfall', what => 'boot');
	lend_addresses($init, @{ $live->{addresses} });
	$live->{units} ? compare_services($number, $init, @{ $live->{units} }) : pause($STEADY_SECONDS);
	return if read_file($FACTS) =~ /"type":"shortfall"/;
	my @closed;
	await(60, sub {
		my %is_open = map { ($_ => 1) } open_ports($init);
		return !(@closed = grep { !$is_open{$_} } @{ $live->{ports} });
	});
	return fact('shortfall', what => 'boot') if !-e "/proc/$init";
	# A port alone may be that of a program that somebody has started by hand, or of one that is newer than the backup.
	fact('shortfall', what => 'ports', name => "@closed[0 .. List::Util::min($#closed, 9)]", minor => $live->{units} ? 1 : undef,
		networked => network_attempts($init) ? 1 : undef) if @closed;
}

# Return the file systems that a virtual machine has mounted from its disks, or undef if its guest agent does not answer.
sub agent_mounts {
	my $answer = quietly(60, qw(qm guest cmd), $_[0], 'get-fsinfo');
	my $list   = $? ? undef : eval { from_json($answer) };
	return undef if ref $list ne 'ARRAY';
	return [ uniq map { $_->{mountpoint} // () } grep { ref eq 'HASH' && ref $_->{disk} eq 'ARRAY' && @{ $_->{disk} } } @$list ];
}

sub try_machine {
	my ($number, $live) = @_;
	await(2 * $BOOT_SECONDS, sub { agent_mounts($number) }) or return fact('shortfall', what => 'agent');
	my @lacking;
	await(60, sub {
		my %has = map { ($_ => 1) } @{ agent_mounts($number) // [] };
		return !(@lacking = grep { !$has{$_} } @{ $live->{mounts} });
	});
	detail("the copy has not mounted $_") for @lacking;
	fact('running', mounts => @{ $live->{mounts} } - @lacking);
	fact('shortfall', what => 'mounts', count => scalar @lacking, minor => 1) if @lacking;
}
