
# ---- keeping a copy out of the backup jobs for all guests ----
#
# This edits the text, so that the file is afterwards exactly as it was; Proxmox's API would write all of it anew.
# A comment marks the number of a temporary guest, and so keeps it from being drift; see judge/compare/temporary_guests.c.

sub jobs_path { return '/etc/pve/jobs.cfg' }

# This holds Proxmox's own lock. The cluster file system frees a lock that is two minutes old when its time is set to 0.
sub edit_jobs {
	my ($edit) = @_;
	my $lock = '/etc/pve/priv/lock/file-jobs_cfg';
	mkdir '/etc/pve/priv/lock';
	my $deadline = time + 130;
	until (mkdir $lock) {
		die "cannot lock the backup jobs: $!\n" if !$!{EEXIST} || time > $deadline;
		utime 0, 0, $lock;
		sleep 1;
	}
	my $old = read_file(jobs_path());
	my $new = $edit->($old);
	# A file that cannot be read seems empty, and must not be written.
	my $error = $new eq $old || eval { replace_file(jobs_path(), $new); 1 } ? '' : $@;
	rmdir $lock;
	die $error if $error;
}

sub temporary_mark { return "# opsdeck: guest $_[0] is temporary\n" }

# Proxmox ends a job at the first empty line.
sub job_pattern { return qr/^vzdump:\h*\S+.*(?:\n.+)*/m }

# If a job takes all guests, return the key after which Proxmox would write `exclude`. A job that excludes some takes all others,
# so no other job may get that key. Proxmox ignores "all yes".
sub key_before_exclude {
	my ($job) = @_;
	return undef if $job !~ /^\h+(?:exclude\h.*\d|all(?:\h+1)?\s*$)/m;
	return (grep { $_ lt 'exclude' } $job =~ /^\h+([a-z]\S*)/mg)[-1] // 'exclude';
}

# Return JOB:KEY for each such job, also if it is disabled. With these, the bastion makes the same edit in the file's reference.
sub jobs_for_all {
	my $pattern = job_pattern();
	return map { /:\h*(\S+)/ ? "$1:" . key_before_exclude($_) : () } grep { key_before_exclude($_) } read_file(jobs_path()) =~ /$pattern/g;
}

sub job_without {
	my ($job, $number) = @_;
	my $key = key_before_exclude($job) // return $job;
	return $job if $job =~ /^\h+exclude\h.*\b$number\b/m;
	$job =~ s/^\h+exclude\h.*\d\K/,$number/m or $job =~ s/^\h+\Q$key\E(?!\S).*\K/\n\texclude $number/m;
	return $job;
}

sub with_exclusion {
	my ($record, $text) = @_;
	my ($number, $pattern) = ($record->{number}, job_pattern());
	my $mark = $record->{purpose} eq 'copy' ? '' : temporary_mark($number);
	$text =~ s/($pattern)/job_without($1, $number)/ge;
	return $text =~ /^\h+exclude\h.*\b$number\b/m && index($text, $mark) < 0 ? $mark . $text : $text;
}

sub exclude_from_jobs { my ($record) = @_; edit_jobs(sub { with_exclusion($record, $_[0]) }) }

# Somebody may create or edit a job while the copy exists, and Proxmox then also drops the mark. So a child repeats the exclusion
# whenever it is missing, until its parent has ended. It finishes an edit first, or the lock would stay.
sub keep_excluded {
	my ($record) = @_;
	my ($parent, $is_ending) = ($$);
	return if fork // die "cannot fork: $!\n";
	local $SIG{TERM} = sub { $is_ending = 1 };
	while (!$is_ending && getppid == $parent) {
		my $text = read_file(jobs_path());
		eval { exclude_from_jobs($record) } if with_exclusion($record, $text) ne $text;
		sleep 1;
	}
	POSIX::_exit(0);
}

# Somebody may have edited the list since. Proxmox separates its numbers by commas, semicolons or blanks.
sub end_exclusion {
	my ($number, $mark) = ($_[0]{number}, temporary_mark($_[0]{number}) =~ s/\n//r);
	edit_jobs(sub {
		my $text = $_[0] =~ s/^\Q$mark\E\r?\n|\n\h+exclude[\h,;]+$number[\h,;]*\r?$//mgr;
		return $text =~ s/^\h+exclude(?:\h.*\d\K[\h,;]+$number\b|[\h,;]+\K$number[\h,;]+)//mgr;
	});
}
