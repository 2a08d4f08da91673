#!/usr/bin/perl
# opsdeck-pvesh PATH [OPTION...]: print the JSON that `pvesh get` prints for this path.
#
# Each call of pvesh costs a Proxmox VE node more than a second. But most of its answers follow from files
# that cost nothing to read. So an answer is used again while those files say the same, up to a maximum age.
# The installed program ends with guests/records.pl.
use strict;
use warnings;
use Digest::SHA qw(sha256_hex);
use Fcntl qw(O_RDONLY O_NOFOLLOW O_NONBLOCK);

my $CACHE = '/run/opsdeck-pvesh';

# The files of /etc/pve that begin with a dot are made while they are read, so they are read in one piece.
sub read_file {
	sysopen my $file, $_[0], O_RDONLY | O_NOFOLLOW | O_NONBLOCK or return '';
	sysread $file, my $text, 1 << 24;
	return $text // '';
}

sub cluster_files {
	return map { $_, read_file($_) } glob "/etc/pve/{$_[0]}";
}

my $members = read_file('/etc/pve/.members');
my $node = ($members =~ /"nodename":\s*"([\w.-]+)"/)[0] // '';
my $statistics = read_file('/etc/pve/.rrd');

# pvestatd writes the statistics every ten seconds, but it can hang on a storage.
sub has_fresh_statistics {
	my ($time) = $statistics =~ m{^pve[^/\n]*node[^/\n]*/\Q$node\E:\d+:[^:]*:(\d+):}m;
	return $time && abs(time - $time) <= 60;
}

sub tasks {
	return read_file('/var/log/pve/tasks/active');
}

# The version of each local guest's configuration, its state, and whether it has just started. The tasks
# show a start or a stop before the statistics do.
sub guests {
	my %versions = read_file('/etc/pve/.vmlist') =~ /^"(\d+)": \{ "node": "\Q$node\E",(.*?)\}/mg;
	my @states;
	for my $id (sort keys %versions) {
		my @lines = $statistics =~ m{^pve[^/\n]*vm[^/\n]*/$id:(.*)}mg;
		my ($newest) = sort { $b->[4] <=> $a->[4] } map { [split /:/] } @lines;
		my ($uptime, undef, $state, undef, $time) = @{ $newest // [] };
		# Nothing is known of a guest that pvestatd no longer reports.
		return rand if !$time || abs(time - $time) > 60;
		push @states, $id, $versions{$id}, $state, $uptime < 150;
	}
	return @states, tasks();
}

# The HA daemons rewrite their files all the time, with the keys in any order. Proxmox accepts time stamps
# from 30 seconds ago to 2 seconds ahead.
sub high_availability {
	require JSON::PP;
	my $json = JSON::PP->new->canonical;
	my @states;
	for my $path ('/etc/pve/ha/manager_status', glob '/etc/pve/nodes/*/lrm_status') {
		my $status = eval { $json->decode(read_file($path)) } // {};
		my $age = time - (delete $status->{timestamp} // 0);
		push @states, $json->encode($status), $age > 30, $age < -2;
	}
	return @states, cluster_files('ha/resources.cfg,.vmlist');
}

sub backup_jobs {
	return cluster_files('jobs.cfg,vzdump.cron,user.cfg'), sort(read_file('/etc/pve/.vmlist') =~ /^"(\d+)"/mg);
}

sub replication {
	return cluster_files('replication.cfg,.vmlist'), read_file('/var/lib/pve-manager/pve-replication-state.json');
}

# Leave out the guests that exist only during a drill or a restore. A copy needs no backup, and gets the field copy_of.
sub without_copies {
	my ($answer, @temporary) = @_;
	my %originals = spare_copies();
	my %is_left_out = map { ($_ => 1) } @temporary, temporary_guests(), $ARGV[0] =~ /not-backed-up/ ? keys %originals : ();
	return $answer if !%is_left_out && !%originals || $ARGV[0] !~ m{/(?:lxc|qemu|not-backed-up)\z};
	require JSON::PP;
	my $json = JSON::PP->new->canonical;
	return $answer =~ s{^(\[.*\])$}{
		my @guests = grep { !$is_left_out{ 0 + $_->{vmid} } } @{ $json->decode("$1") };
		$_->{copy_of} = $originals{ 0 + $_->{vmid} } for grep { $originals{ 0 + $_->{vmid} } } @guests;
		$json->encode(\@guests)
	}mer;
}

# For each path, the maximum age in minutes, and what the answer depends on besides the cluster's members.
my %paths = (
	'/cluster/backup'                    => [1440, \&backup_jobs],
	'/cluster/backup-info/not-backed-up' => [1440, \&backup_jobs],
	'/cluster/ha/status/current'         => [15,   \&high_availability],
	'/cluster/status'                    => [1440, sub { cluster_files('corosync.conf') }],
	'/nodes/localhost/lxc'               => [15,   \&guests],
	'/nodes/localhost/qemu'              => [15,   \&guests],
	'/nodes/localhost/replication'       => [60,   \&replication],
	'/nodes/localhost/tasks'             => [60,   \&tasks],
);
my ($minutes, $sources) = @{ $paths{ $ARGV[0] // '' } // die "opsdeck-pvesh does not know this path\n" };
my @pvesh = ('/usr/bin/pvesh', 'get', @ARGV, '--output-format', 'json');
my @temporary = temporary_guests();

sub ask {
	open my $output, '-|', @pvesh or die "cannot run pvesh: $!\n";
	my $answer = join '', <$output>;
	close $output or exit($? >> 8 || 1);
	return $answer;
}

if (!has_fresh_statistics()) {
	print without_copies(ask(), @temporary);
	exit 0;
}

# The sources are read before the call, so that a change during the call leads to another.
my $key = sha256_hex(join "\0", $members, $sources->());
my $path = "$CACHE/" . sha256_hex("@ARGV");
my ($answer) = read_file($path) =~ /\A$key(.+)/s;
if (!defined $answer || abs(time - (stat $path)[9]) >= 60 * $minutes) {
	unlink $path;
	$answer = ask();
	mkdir $CACHE, 0700;
	if (open my $file, '>', "$path.$$") {
		print {$file} $key, $answer and close $file and rename "$path.$$", $path or unlink "$path.$$";
	}
}
print without_copies($answer, @temporary);
