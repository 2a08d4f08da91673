# The cluster file system, the membership and the tasks.
use strict;
use warnings;

our (%PROGRAM, %OPTION, $SHARED, $NODE);

sub is_quorate { return scalar read_file('/etc/pve/.members') =~ /"quorate": 1/ }
sub is_online { return scalar read_file('/etc/pve/.members') =~ /"\Q$_[0]\E": \{ "id": \d+, "online": 1/ }
sub config_version { return (read_file($_[0] // '/etc/pve/corosync.conf') =~ /config_version:\s*(\d+)/)[0] // 0 }
sub address_of { return (read_file('/etc/hosts') =~ /^(\S+)\t$_[0]$/m)[0] }

# Run a function as a task of this type, for the guest with this number.
sub task {
	my ($type, $id, $work) = @_;
	my $started = (split ' ', read_file("/proc/$$/stat"))[21];
	my $upid = sprintf 'UPID:%s:%08X:%08X:%08X:%s:%s:root@pam:', $NODE, $$, $started, time, $type, $id;
	my $active = '/var/log/pve/tasks/active';
	append_file($active, "$upid 0\n");
	my $status = eval { $work->(); 1 } ? "OK\n" : $@;
	my $end = sprintf '%08X %s', time, $status;
	write_file($active, read_file($active) =~ s/^\Q$upid\E 0\n/$upid 1 $end/mr);
	append_file('/var/log/pve/tasks/index', "$upid $end");
	die $status if $status ne "OK\n";
}

sub update_members {
	my $status = `corosync-quorumtool -s 2>&1`;
	my $quorate = $status =~ /^Quorate:\s+Yes/m ? 1 : 0;
	my $version = config_version();
	my $list = join ",\n", map {
		sprintf '  "node%d": { "id": %d, "online": %d, "ip": "%s"}', $_, $_, scalar($status =~ /^ +$_ +\d/m), address_of("node$_")
	} 1, 2;
	my $text = qq({\n"nodename": "$NODE",\n"version": 7,\n)
		. qq("cluster": { "name": "lab", "version": $version, "nodes": 2, "quorate": $quorate },\n"nodelist": {\n$list\n  }\n}\n);
	return if !$OPTION{once} && $text eq read_file('/etc/pve/.members');
	system 'mount', '-o', 'remount,bind,' . ($quorate ? 'rw' : 'ro'), '/etc/pve';
	# This file is a mount point, so it cannot be replaced.
	open my $file, '+<', "$SHARED/$NODE.members" or die "$!\n";
	syswrite $file, $text;
	truncate $file, length $text;
}

sub update_guest_lists {
	my @guests = all_guests();
	my $now = time;
	my $ids = join ",\n", map {qq("$_->{vmid}": { "node": "$_->{node}", "type": "$_->{type}", "version": 1 })} @guests;
	my @lines = map {"pve-vm-9.0/$_->{vmid}:$_->{uptime}:$_->{name}:$_->{status}:0:$now:2:0:$_->{maxmem}:$_->{mem}:$_->{maxdisk}:0:0:0:0:0:U:0:0:0:0:0:0\n"}
		map { summary($_) } @guests;
	for my $node (grep { is_online($_) } qw(node1 node2)) {
		push @lines, "pve-node-9.0/$node:1000::$now:0.5:2:0.1:0:25273536512:4135649280:0:0:270553174016:27078004736:0:0:20872028160:0:0:0:0:0:0\n",
			map {"pve-storage-9.0/$node/$_:$now:270553174016:27078021120\n"} qw(local tank);
	}
	write_file("$SHARED/etc/.vmlist", qq({\n"version": 1,\n"ids": {\n$ids}\n\n}\n));
	write_file("$SHARED/etc/.rrd", join '', @lines);
}

# Like pmxcfs, this does not validate the file.
sub spread_corosync_conf {
	my ($text, $local) = (read_file('/etc/pve/corosync.conf'), '/etc/corosync/corosync.conf');
	return if $text eq read_file($local) || config_version() < config_version($local);
	write_file($local, $text);
	print "[dcdb] notice: wrote new corosync config '$local' (version = ", config_version($local), ")\n";
	system 'corosync-cfgtool', '-R';
}

$PROGRAM{pmxcfs} = sub {
	do {
		update_members();
		update_guest_lists();
		spread_corosync_conf();
	} while !$OPTION{once} && sleep 1;
};

$PROGRAM{pvecm} = sub {
	die "ERROR: unknown command 'pvecm @_'\n" if "@_" ne 'status';
	print "Cluster information\n-------------------\nName:             lab\nConfig Version:   ", config_version(),
		"\nTransport:        knet\nSecure auth:      off\n\n";
	exec 'corosync-quorumtool', '-siH';
};

$PROGRAM{pveversion} = sub { print "pve-manager/9.3.1/0123456789abcdef (running kernel: 7.0.14-9-pve)\n" };

1;
