# Which jobs and timers make backups.

my $BACKUP_TOOL = join '|', qw(
	restic resticprofile autorestic rustic borg borgmatic kopia duplicity duply duplicacy duplicati-cli
	rsnapshot rdiff-backup dirvish backupninja backintime bup bupstash tarsnap timeshift btrbk syncoid
	pve-zsync vzdump proxmox-backup-client pg_dump pg_dumpall pg_basebackup pgbackrest barman wal-g
	mysqldump mariadb-dump mariabackup xtrabackup mydumper mongodump slapcat
);

# Return what makes a job's backup, or undef if neither its name nor its command suggests one.
sub backup_tool {
	my ($name, $command) = @_;
	return $1       if $command =~ m{(?:^|[\s"'(;&|=]|bin/)($BACKUP_TOOL)(?![^\s"');&|])};
	return 'rclone' if $command =~ /\brclone\b.* (?:sync|copy|copyto)\s/;
	return $1       if $command =~ /\b(rsync|tar)\s/ && index(lc "$name $command", 'backup') >= 0;
	return $1       if $name    =~ /\b($BACKUP_TOOL)\b/;
	return 'script' if $name    =~ /backup|(?<!tcp)(?<!core)dump/i;
	return 'script' if $command =~ /(?<!-u)(?<!-user)(?<!\bsu) (?:backup|dump)(?:\s|$)/;
	return undef;
}

# Return the backup tool of a service, from its unit file or from what systemctl shows of it.
sub backup_tool_of_service {
	my ($name, $text) = @_;
	return undef if $name eq 'dpkg-db-backup.service';
	my @commands = map { substr s/^\{.*? argv\[\]=| ; ignore_errors=.*//gr, 0, 1500 } $text =~ /^ExecStart=(.*)/mg;
	# systemctl shows no quotes, so a path with blanks is whole only in this field.
	my @programs = map { base_name($_) } $text =~ /^ExecStart=\{ path=(.*?) ; /mg;
	return backup_tool(join(' ', $name, @programs, map { program_words($_) } @commands), join ' ; ', @commands);
}

# Print these properties of each service in the output of `systemctl show`, and its backup tool.
sub print_shown_services {
	my ($properties, $shown) = @_;
	for my $block (split /\n\n/, $shown) {
		my ($name) = $block =~ /^Id=(.*)/m or next;
		# An argument can have line breaks, so a line is not printed just because it looks like a property.
		my %value_of = $block =~ /^(\w+)=(.*)/mg;
		my ($program) = $block =~ m{^ExecStart=\{ path=\S*/(\S+)}m;
		print_record(map({ $_ => $value_of{$_} } split /,/, $properties),
			program => $program, backup => backup_tool_of_service($name, $block));
	}
}
