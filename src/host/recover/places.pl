
# ---- where a backup has a path, if there is no live data to compare it with ----

# Call the function with a snapshot and the fields of each of its files; see report_files in opsdeck-coverage.
sub each_saved_file {
	my ($listing, $function) = @_;
	my $snapshot;
	open my $file, '<', $listing or die "cannot read the list of files: $!\n";
	while (my $line = <$file>) {
		chomp $line;
		my ($type, @fields) = split /\t/, $line;
		$snapshot = { repository => $fields[0], id => $fields[1], at => $fields[2], host => $fields[3], roots => [ @fields[ 4 .. $#fields ] ] } if $type eq 'snapshot';
		$function->($snapshot, @fields) if $type eq 'file';
	}
	close $file;
	return;
}

sub lies_in { my ($path, $directory) = @_; return $directory eq '/' || index("$path/", "$directory/") == 0 }

# Return "/a/b", "/b" and "" for "/a/b".
sub ends_of {
	my @names = grep {length} split m{/}, $_[0];
	return map { join '', map {"/$_"} @names[ $_ .. $#names ] } 0 .. @names;
}

# A job that was given a relative path has saved only the end of it. Return the paths under which a snapshot may have this one, the
# likeliest first: those that end with the anchor, and those that follow from the absolute paths that restic has noted.
sub spellings_of {
	my ($snapshot, $path, $anchor) = @_;
	my @roots = grep { lies_in($path, $_) } @{ $snapshot->{roots} };
	return grep { length >= length $anchor } ends_of($path) if !@{ $snapshot->{roots} };
	return $path, map { my $below = substr $path, length; map { "$_$below" || '/' } ends_of($_) } grep { !$snapshot->{is_absolute}{$_} } @roots;
}

# Print "REPOSITORY ID TIME HOST PLACE KIB" for the best copy of a path, or nothing. In each snapshot, the longest spelling counts.
# A series that has only a small part of the path does not.
sub find_copy {
	my ($listing, $path, $anchor) = @_;
	my (%copies, %spellings);
	each_saved_file($listing, sub {
		my ($snapshot, $bytes, $file) = @_;
		my $ranked = $spellings{$snapshot} //= [ spellings_of($snapshot, $path, $anchor) ];
		$snapshot->{is_absolute}{$_} ||= lies_in($file, $_) for grep { lies_in($path, $_) } @{ $snapshot->{roots} };
		my ($place) = grep { lies_in($file, $_) } @$ranked;
		my $copy = $copies{ "$snapshot " . ($place // return) } //= { snapshot => $snapshot, place => $place };
		$copy->{files}++;
		$copy->{bytes} += $bytes;
	});
	my %is_taken;
	my @copies = grep { is_possible($_, $path, $anchor) && !$is_taken{ $_->{snapshot} }++ } sort { length $b->{place} <=> length $a->{place} } values %copies;
	my $most   = max(0, map { $_->{files} } @copies);
	my ($best) = sort { $b->{snapshot}{at} <=> $a->{snapshot}{at} || length $b->{place} <=> length $a->{place} } grep { 4 * $_->{files} >= $most } @copies or return;
	return print_fields(@{ $best->{snapshot} }{qw(repository id at host)}, $best->{place}, int 1 + $best->{bytes} / 1024);
}

# Only the whole list shows whether a snapshot has a path of its job as it was given. Then no shorter spelling counts.
sub is_possible {
	my ($copy, $path, $anchor) = @_;
	return any { $_ eq $copy->{place} } spellings_of($copy->{snapshot}, $path, $anchor);
}

# Return the dumps, the newest first, and the directories that have a Compose file. The further paths are dumps whatever their names.
sub saved_dumps {
	my ($listing, @named) = @_;
	my %is_named = map { ($_ => 1) } @named;
	my (%dumps, %is_project);
	each_saved_file($listing, sub {
		my ($snapshot, $bytes, $file, $made, $series) = @_;
		$is_project{$1} = 1 if $file =~ m{^(/.+)/(?:docker-)?compose\.ya?ml\z};
		($made, $series) = ($made // $snapshot->{at}, $file) if $is_named{$file};
		return if !$series || $dumps{$file} && $dumps{$file}{at} >= $made;
		$dumps{$file} = { %$snapshot, place => $file, bytes => $bytes, at => $made, series => $series };
	});
	return ([ sort { $b->{at} <=> $a->{at} || $a->{place} cmp $b->{place} } values %dumps ], [ sort keys %is_project ]);
}
