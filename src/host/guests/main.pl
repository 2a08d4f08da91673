
# The child shares these. %files has {text, modified, is_link} for each path.
my %is_temporary = map { ($_ => 1) } temporary_guests();
our @configs = grep { !$is_temporary{ (m{(\d+)\.conf\z})[0] // '' } } glob '/etc/pve/nodes/*/{lxc,qemu-server}/*.conf';
our %files   = map { ($_ => { text => read_file($_), modified => (lstat)[9] // 0, is_link => -l $_ }) } @configs,
	map({ m{/(lxc|qemu)[^/]*/(\d+)\.conf\z} ? "/var/log/vzdump/$1-$2.log" : () } @configs),
	map({"/etc/pve/$_"} qw(.members pve-root-ca.pem priv/opsdeck-first-ca.pem jobs.cfg vzdump.cron storage.cfg)),
	map({"/var/log/pve/tasks/$_"} qw(index.1 index active)),
	glob('/etc/pve/priv/opsdeck-snapshots/*'), '/etc/vzdump.conf', '/proc/net/arp';

print without_rights(60, sub { print_guests() }) // die "the guests cannot be examined\n";
