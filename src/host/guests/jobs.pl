
# ---- keeping a copy out of the backup jobs for all guests ----
#
# This edits the text, so that the file is afterwards exactly as it was; Proxmox's API would write all of it anew.
# A comment marks the number of a temporary guest, and so keeps it from being drift; see judge/compare/temporary_guests.c.

# This holds Proxmox's own lock. The cluster file system frees a lock that is two minutes old when its time is set to 0.
sub edit_jobs {
	my ($edit) = @_;
	my ($path, $lock) = ('/etc/pve/jobs.cfg', '/etc/pve/priv/lock/file-jobs_cfg');
	return if $edit->(read_file($path)) eq read_file($path);
	mkdir '/etc/pve/priv/lock';
	my $deadline = time + 130;
	until (mkdir $lock) {
		die "cannot lock the backup jobs: $!\n" if !$!{EEXIST} || time > $deadline;
		utime 0, 0, $lock;
		sleep 1;
	}
	my $error = eval { replace_file($path, $edit->(read_file($path))); 1 } ? '' : $@;
	rmdir $lock;
	die $error if $error;
}

sub temporary_mark { return "# opsdeck: guest $_[0] is temporary\n" }

# A job that excludes some guests takes all others. Proxmox sorts a job's keys.
sub job_without {
	my ($job, $number) = @_;
	$job =~ s/^[ \t]+exclude[ \t].*\d\K/,$number/m or $job =~ s/^[ \t]+all(?:[ \t]+(?i:1|on|yes|true))?[ \t]*\n(?:\t(?:[a-d]|en).*\n)*\K/\texclude $number\n/m;
	return $job;
}

sub exclude_from_jobs {
	my ($record) = @_;
	my $mark = $record->{purpose} eq 'copy' ? '' : temporary_mark($record->{number});
	edit_jobs(sub {
		my $text = join '', map { job_without($_, $record->{number}) } split /^(?=\w+:)/m, $_[0];
		return $text eq $_[0] ? $text : $mark . $text;
	});
}

sub end_exclusion {
	my ($number, $mark) = ($_[0]{number}, temporary_mark($_[0]{number}));
	edit_jobs(sub { $_[0] =~ s/^\Q$mark\E|^\texclude $number\n//mgr =~ s/^[ \t]+exclude[ \t].*?\K(?:,$number\b|\b$number,)//mgr });
}
