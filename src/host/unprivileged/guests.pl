# The part of opsdeck-guests that never has root's rights. Only a child of without_rights loads it.
use strict;
use warnings;
use Digest::SHA qw(sha256_hex);

our (%files, @configs);

sub text_of { return $files{ $_[0] }{text} // '' }

# Clusters often have the same name, but each has a certificate authority of its own. Proxmox renews its
# certificate, so install.sh keeps the first.
my $authority = text_of('/etc/pve/priv/opsdeck-first-ca.pem') || text_of('/etc/pve/pve-root-ca.pem');
my $members = text_of('/etc/pve/.members');
my ($this_node) = $members =~ /"nodename":\s*"([\w.-]+)"/ or die "/etc/pve is not mounted\n";
my ($cluster) = $members =~ /"cluster":\s*\{\s*"name":\s*"([\w.-]+)"/;
$cluster = ($cluster // $this_node) . '-' . substr sha256_hex($authority), 0, 6;

# A link is not read, so it may hide such a setting.
my $has_excluded_paths = grep { $files{$_}{is_link} || text_of($_) =~ /^[^#\n]*exclude-path/m }
	qw(/etc/vzdump.conf /etc/pve/jobs.cfg /etc/pve/vzdump.cron);

# When a guest with each number was last created or destroyed, as far as the lists of tasks go back.
my (%reused, %migrated);
for my $tasks (map { text_of("/var/log/pve/tasks/$_") } qw(index.1 index active)) {
	while ($tasks =~ /^UPID:[^:]+:\w+:\w+:([0-9A-F]{8}):(?:vz|qm?)(create|destroy|migrate):(\d+):/mg) {
		my $times = $2 eq 'migrate' ? \%migrated : \%reused;
		$times->{$3} = hex $1 if hex $1 > ($times->{$3} // 0);
	}
}

# A full list becomes index.1, and replaces the older tasks. They are in the order in which they ended.
my $tasks_begin = hex((text_of('/var/log/pve/tasks/index.1') =~ /\AUPID:\S+ ([0-9A-F]{8})\b/)[0] // 0);

# Return the mount points of a container that the backup has included, and that the next would too.
sub included_mounts {
	my ($config, $log) = @_;
	my @volumes = grep {/,backup=(?:1|on|yes|true)\b/} $config =~ m{^mp\d+: ([^/].*)}mg;
	return grep { $log =~ /^\S+ \S+ INFO: including mount point \w+ \('\Q$_\E'\) in backup$/m }
		'/', map {/,mp=([^,\s]+)(?:,|\z)/} @volumes;
}

# True if a virtual machine has a disk that the backup has not included, or that the next would not.
sub lacks_disk {
	my ($config, $log) = @_;
	my %disks = $config =~ /^((?:ide|sata|scsi|virtio)\d+): (?!.*\bmedia=cdrom)(.*)/mg;
	return grep { $disks{$_} =~ /,backup=(?:0|no|off|false)\b/ || $log !~ /^\S+ \S+ INFO: include disk '$_'/m } keys %disks;
}

sub output_of {
	open my $output, '-|', qw(timeout 2), @_ or return '';
	return join '', <$output>;
}

# The sections of snapshots and pending changes follow the current settings.
sub current_config { return text_of($_[0]) =~ s/^\[.*//msr }

sub name_in { return ($_[0] =~ /^(?:host)?name: (\S+)/m)[0] // '' }
sub macs_in { return map {lc} $_[0] =~ /^net\d+: .*?=((?:[[:xdigit:]]{2}:){5}[[:xdigit:]]{2})(?:,|$)/mg }
sub ips_in  { return $_[0] =~ /^(?:net|ipconfig)\d+: .*?\bip=([\d.]+)/mg }

# True if a server has an address, and is neither the node nor one of its guests. An address that is
# set inside a guest is recognised by its MAC address.
sub is_other_machine {
	my ($server, $node) = @_;
	my @addresses = $server =~ /^[\d.]+\z|:/ ? $server =~ tr/[]//dr : output_of(qw(getent ahosts --), $server) =~ /^(\S+)/mg;
	my %mac_of = text_of('/proc/net/arp') =~ /^(\S+) +\S+ +\S+ +(\S+)/mg;
	my %is_near = map { lc $_ => 1 } $node, $members =~ /"\Q$node\E":\s*\{[^}]*"ip":\s*"([^"]+)"/,
		$node eq $this_node ? split(' ', output_of(qw(hostname -I))) : (),
		map { (name_in($_) =~ s/\..*//r, macs_in($_), ips_in($_)) }
		map { current_config($_) } grep { index($_, "/etc/pve/nodes/$node/") == 0 } @configs;
	return @addresses && !grep { $is_near{ lc $_ } || /^(?:127\.|::1\z)/ }
		$server =~ s/\..*//r, map { ($_, $mac_of{$_} // ()) } @addresses;
}

my @storages = grep { !/^\s+disable\b(?! 0)/m } split /^(?=\w+:)/m, text_of('/etc/pve/storage.cfg');
my %is_other;

# A log does not say which Proxmox Backup Server has the archive, so all of them must be elsewhere.
sub is_on_other_storage {
	my ($archive, $config, $node) = @_;
	my ($storage) = $archive =~ m{^/mnt/pve/([^/]+)/};
	return 0 if $archive =~ m{^/} && (!$storage || $config =~ /^\w+: \Q$storage\E:\d+\//m);
	my @servers = map {/^\s+server\s+(\S+)/m} grep { $storage ? /\A\w+:\s*\Q$storage\E\s/ : /\Apbs:/ } @storages;
	return ($storage || @servers) && !grep { !($is_other{"$node $_"} //= is_other_machine($_, $node)) } @servers;
}

# Return the fields that describe the backup in a guest's log, if that has succeeded.
sub last_backup {
	my ($node, $type, $id, $config) = @_;
	my $path = "/var/log/vzdump/$type-$id.log";
	my $log = text_of($path);
	return if $log !~ /^\S+ \S+ INFO: Finished Backup of VM $id /m || $log =~ /^\S+ \S+ ERROR: Backup of VM/m;
	my ($archive) = $log =~ /^\S+ \S+ INFO: creating [\w ]*archive '(.*)'$/m or return;
	my ($name) = $log =~ /^\S+ \S+ INFO: (?:CT|VM) Name: (\S+)/m;
	my $is_partial = $type eq 'lxc' ? $has_excluded_paths : lacks_disk($config, $log);
	my @mounts = included_mounts($config, $log);
	my @configured = $config =~ /^(?:rootfs|mp\d+|virtiofs\d+):/mg;
	return (
		saved      => $files{$path}{modified},
		saved_name => $name,
		by         => $archive =~ m{^/} ? 'vzdump' : 'PBS',
		elsewhere  => is_on_other_storage($archive, $config, $node) ? 1 : 0,
		partial    => $is_partial ? 1 : 0,
		mounts     => "@mounts",
		whole      => !$is_partial && @mounts == @configured ? 1 : 0,
	);
}

# Return "NAME,TIME,CHANGE,EXPIRY" for each snapshot that matches its record. The runner describes these.
sub own_snapshots {
	my ($id, $path) = @_;
	my (undef, %sections) = split /^\[([^]\n]*)\]$/m, text_of($path), -1;
	my @found;
	for my $name (sort grep {/\A[\w-]+\z/} keys %sections) {
		my ($taken, $job, $expiry) = split ' ', text_of("/etc/pve/priv/opsdeck-snapshots/$id.$name");
		next if !$job || $sections{$name} !~ /^snaptime: \Q$taken\E$/m || $sections{$name} !~ /^#opsdeck \Q$job\E$/m;
		push @found, join ',', $name, $taken, $job =~ s/^(P-\d+).*/$1/r, $expiry // '';
	}
	return @found;
}

sub print_guests {
	print "cluster=$cluster\n";
	for my $path (@configs) {
		my ($node, $type, $id) = $path =~ m{([^/]+)/(lxc|qemu)[^/]*/(\d+)\.conf\z} or next;
		my $config = current_config($path);
		next if $config =~ /^template: 1/m;
		my ($created) = sort { $b <=> $a } $reused{$id} // 0, $config =~ /^meta: .*\bctime=(\d+)/m;
		my %record = (
			id      => $id,
			kind    => $type eq 'lxc' ? 'CT' : 'VM',
			here    => $node eq $this_node ? 1 : 0,
			name    => name_in($config),
			macs    => join(' ', macs_in($config)),
			ips     => join(' ', ips_in($config)),
			created => $created,
			last_backup($node, $type, $id, $config),
		);
		# The guest may have been replaced since its backup without a trace in this node's tasks.
		$record{untracked} = 1 if $record{saved} && (!$record{here} || grep { $_ > $record{saved} } $tasks_begin, $migrated{$id} // 0);
		$record{snapshots} = join ' ', own_snapshots($id, $path) if $record{here};
		print "\n", map {"$_=$record{$_}\n"} grep { $record{$_} } sort keys %record;
	}
}
