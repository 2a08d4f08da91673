
# ---- running code without root's rights ----
#
# The files in unprivileged/ are loaded only here, after the rights are gone, so none of their lines runs as root.
# Unlike drop_root.sh, this starts no program. So other processes with the same ID cannot trace the child, or read
# the secrets that it has inherited.

my $NOBODY = 65533;    # See as_nobody in the runner.
my $CHILD_BYTES_MAX = 8e6;

sub drop_rights {
	$) = "$NOBODY $NOBODY";    ## no critic (RequireLocalizedPunctuationVars)
	POSIX::setgid($NOBODY);
	POSIX::setuid($NOBODY);
	die "cannot change to the user ID $NOBODY\n" if $< != $NOBODY || $> != $NOBODY;
}

sub load_unprivileged {
	-r $UNPRIVILEGED or die "cannot read $UNPRIVILEGED: enrol the host again\n";
	do $UNPRIVILEGED;
	die $@ if $@;
}

# Call a function in a child process that has no rights, and has the functions in the file $UNPRIVILEGED. Return what it
# prints, or undef if it dies, takes too long or prints too much.
sub without_rights {
	my ($seconds, $function) = @_;
	my $pid = open(my $pipe, '-|') // return undef;
	if ($pid == 0) {
		alarm $seconds;
		my $has_succeeded = eval {
			drop_rights() if $> == 0;
			load_unprivileged();
			chdir '/';
			$function->();
			close STDOUT;
		};
		print STDERR $@;
		POSIX::_exit($has_succeeded ? 0 : 1);
	}
	my $length = read $pipe, my $text, $CHILD_BYTES_MAX + 1;
	return close($pipe) && defined $length && $length <= $CHILD_BYTES_MAX ? $text : undef;
}
