
# ---- which tags are newer versions of the same variant ----
#
# These rules know no image. A tag that they do not understand is no update, and is reported if it runs.

my $DATE = qr/20\d\d[01]\d[0-3]\d/;
my $TIME = qr/20\d\d-\d\d-\d\dT\d\d-\d\d-\d\dZ/;

# Split a tag like "stable-v1.2.3-r4-alpine". Return undef if it has no version, and otherwise:
#
#   prefix     the words before the version
#   numbers    the version, here 1, 2 and 3
#   counters   the numbers of prereleases and builds, here 4
#   variant    what must stay the same: all but these numbers, a "v" and the hash of a commit
sub parse_tag {
	my ($prefix, $version, $suffix) = ($_[0] // '') =~ m{^(?|
			((?:[A-Za-z]+[.-])?) ($TIME) ([.-].*|)
			| ((?:[a-z][a-z0-9]*-)*?) v? (20\d\d-\d\d-\d\d | ${DATE}_\d+ | \d+(?:\.\d+)*) (-.*|)
			| ((?:[a-z][a-z0-9]*-)*?) v? (\d+(?:\.\d+)+) ([._]?[A-Za-z].*)
		)\z}x or return undef;
	my @numbers = split /\D/, $version;
	# A lone number may also be that of a pull request or of a commit.
	return undef if @numbers == 1 && ($prefix || length $version > 5 && $version !~ /^$DATE\z/);
	my %rank = (alpha => 1, beta => 2, rc => 3);
	my (@counters, @words);
	for (split /-/, $suffix, -1) {
		if (/^(alpha|beta|rc)\.?(\d+)\z/) {
			push @counters, $rank{$1}, $2;
			push @words, '(prerelease)';
		} elsif (/^(r|p|ls|build|[a-z]+\.)(\d+)\z/ || /^()($DATE)\z/ || @numbers > 2 && $suffix =~ /^(-)(\d)\z/) {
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

# Tell whether a version is far above the next lower one, like 1.99 after 1.4, or 1.4.20260101 after 1.4.2.
sub is_far_from {
	my ($neighbour, $new) = map { $_->{numbers} } @_;
	my $at = shared_numbers($neighbour, $new);
	return $at && $at < @$new && $new->[$at] > 2 * $neighbour->[$at] + 50;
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
	my @fitting;
	for my $new (sort { compare_versions($a, $b) || $is_respelled->($b) <=> $is_respelled->($a) } @newer) {
		unshift @fitting, $new if !is_far_from($fitting[0] // $old, $new);
	}
	return @fitting;
}

# Compare only the numbers that both tags have, so that 2.7.5 is not above 2.7.
sub compare_numbers {
	my ($left, $right) = map { $_->{numbers} } @_;
	my $at = shared_numbers($left, $right);
	return $at < @$left && $at < @$right ? $left->[$at] <=> $right->[$at] : 0;
}

# Return the parsed tags that have the words of a tag and a higher version, but another form; the highest first. Its makers
# may have changed their scheme, or the version of the base image. After a prerelease, these include the release.
sub unlike_tags {
	my ($tag, @tags) = @_;
	my $old = parse_tag($tag) or return;
	my $words_of = sub { $_[0] =~ s/\bg?(?=\d*[a-f])[0-9a-f]{7,40}\b/commit/gr =~ s/\bv(?=\d)|[^A-Za-z]//gr };
	my $release  = $tag =~ s/(?<=\d)[._-]?(?:alpha|beta|rc|a|b)\.?\d*\b//ir;
	my $words    = $words_of->($release);
	my @unlike   = grep { $_ && @{ $_->{numbers} } > 1 && $words_of->($_->{tag}) eq $words } map { parse_tag($_) } @tags;
	return sort { compare_versions($b, $a) } grep { compare_numbers($_, $old) > 0 || $_->{tag} eq $release && $tag ne $release } @unlike;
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
