#!/usr/bin/perl
# Runs the files that follow, but compiles each of their functions only at its first call. A host needs few of them,
# and compiling all would be most of what a sweep costs.
#
# Such a function begins with "sub NAME {" at the start of a line, and ends on that line or with "}" on a line of its own.
# Call it with parentheses. The files also work without this one.
## no critic (ProhibitStringyEval, RequireUseWarnings)
use strict;

# With -e, the script is one of the arguments of this process.
open my $own_text, '<', $0 eq '-e' ? '/proc/self/cmdline' : $0 or die "cannot read the script: $!\n";
my ($main_code) = do { local $/ = undef; <$own_text> } =~ /^__END__\n([^\0]*)/m;
close $own_text;
my %code_of;
$main_code =~ s/^(sub (\w+) \{(?:\n(?s:.*?)\n|.*)\}\n)/$code_of{$2} = $1; ''/gem;

# This comes last, so that the functions see all variables of the files.
eval $main_code . <<'END' or die $@;
	sub AUTOLOAD {
		my $name = substr our $AUTOLOAD, length 'main::';
		{
			local ($@, $!);
			eval "$code_of{$name}; 1" or die $@;
		}
		defined &$name or die "there is no function $name\n";
		goto &$name;
	}
	1;
END
__END__
