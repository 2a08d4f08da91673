
# ---- which tags are newer versions of the same variant ----
#
# These rules know no image. A tag that they do not understand has no updates, and is no update.

my $DATE = qr/20\d\d[01]\d[0-3]\d/;

# Split a tag like "stable-v1.2.3-r4-alpine". Return undef if it has no version, and otherwise:
#
#   prefix     the words before the version
#   numbers    the version, here 1, 2 and 3
#   counters   the numbers of prereleases and builds, here 4
#   variant    what must stay the same: all but these numbers, a "v" and the hash of a commit
sub parse_tag {
	my ($prefix, $version, $suffix) =
		($_[0] // '') =~ /^((?:[a-z][a-z0-9]*-)*?)v?(20\d\d-\d\d-\d\d|${DATE}_\d+|\d+(?:\.\d+)*)(-.*|)\z/
		or return undef;
	my @numbers = split /\D/, $version;
	# A lone number may also be that of a pull request or of a commit.
	return undef if @numbers == 1 && ($prefix || length $version > 5 && $version !~ /^$DATE\z/);
	my %rank = (alpha => 1, beta => 2, rc => 3);
	my (@counters, @words);
	for (split /-/, $suffix, -1) {
		if (/^(alpha|beta|rc)\.?(\d+)\z/) {
			push @counters, $rank{$1}, $2;
			push @words, '(prerelease)';
		} elsif (/^(r|ls|build|[a-z]+\.)(\d+)\z/ || /^()($DATE)\z/ || @numbers > 2 && $suffix =~ /^(-)(\d)\z/) {
			push @counters, $2;
			push @words,    "$1(counter)";
		} else {
			# Other numbers choose a variant, as in "pg18" or "22-minimal".
			push @words, s/^g?[0-9a-f]{7,40}\z/(commit)/r;
		}
	}
	my $variant = join ' ', $prefix, $version =~ s/\d+/N/gr, @words;
	return { tag => $_[0], prefix => $prefix, numbers => \@numbers, counters => \@counters, variant => $variant };
}

# Return how many numbers two lists have in common at their start.
sub shared_numbers {
	my ($old, $new) = @_;
	return first { $_ > $#$old || $_ > $#$new || $old->[$_] != $new->[$_] } 0 .. @$old;
}

sub compare_versions {
	my ($left, $right) = map { [ @{ $_->{numbers} }, @{ $_->{counters} } ] } @_;
	my $at = shared_numbers($left, $right);
	return ($left->[$at] // 0) <=> ($right->[$at] // 0);
}

# Return major, minor or patch for two parsed tags.
sub class_of_change {
	my ($old, $new) = map { $_->{numbers} } @_;
	my $shared = shared_numbers($old, $new);
	return $shared == @$old || $shared > 1 ? 'patch' : $shared ? 'minor' : 'major';
}

# Return the parsed tags that are updates of a tag, the highest first.
sub newer_tags {
	my ($tag, @tags) = @_;
	my $old = parse_tag($tag) or return;
	# A far higher first number belongs to another scheme, such as a date or the version of a base image.
	my $highest = 2 * $old->{numbers}[0] + 3;
	my @newer   = grep { $_ && $_->{variant} eq $old->{variant} && $_->{numbers}[0] <= $highest && compare_versions($_, $old) > 0 }
		map { parse_tag($_) } @tags;
	my $is_respelled = sub { ($_[0]{tag} =~ /^v/ xor $tag =~ /^v/) };
	return sort { compare_versions($b, $a) || $is_respelled->($a) <=> $is_respelled->($b) } @newer;
}

# Tell whether a tag with a version stays the same, or only the last of its several numbers rises.
# The first $fixed numbers, which decide the format of a database, must be in the tag and stay the same.
sub is_patch {
	my ($old, $new, $fixed) = @_;
	my $parsed = parse_tag($old) or return 0;
	return 0 if @{ $parsed->{numbers} } - ($old eq $new ? 0 : 1) < $fixed;
	return !$parsed->{prefix} if $old eq $new;
	my ($start, $number, $end) = $old =~ /^((?:[a-z][a-z0-9]*-)*?v?(?:\d+\.)+)(\d+)(-.*|)\z/ or return 0;
	return $new =~ /^\Q$start\E(\d{1,9})\Q$end\E\z/ && $1 > $number;
}
