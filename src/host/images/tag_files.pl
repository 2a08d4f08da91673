
# ---- the files in which an update may have to change a tag ----

use Cwd ();

# An env file may also be the env_file of services that an update does not replace. They then keep the old value of a tag's
# variable, which is no drift. This file has a line NAME=VALUE for each value that an update has replaced or written.
sub tag_values_file { return "$STATE/.tag-values" }

sub real_paths { my @paths = @_; return uniq grep { $_ && -f } map { Cwd::abs_path($_) } @paths }

sub with_real_paths {
	my ($directory, $env_files, @files) = @_;
	my @real = real_paths(@files);
	return { directory => $directory, files => \@real, env_files => [ real_paths($env_files ? split /,/, $env_files : "$directory/.env") ],
		env_beside => { map { ($_ => [ real_paths(s{[^/]*\z}{.env}r) ]->[0]) } grep { index($_, "$directory/") || m{^\Q$directory\E/.*/} } @real } };
}

# Return the other projects, with the files that they were started with, and those that these name. Any account may have
# written them, so only a limited amount is read.
sub other_projects {
	my ($own, $own_name) = @_;
	my $format = join "\t", map {qq({{.Label "com.docker.compose.project$_"}})} qw(.working_dir .environment_file .config_files), '';
	my @projects;
	for my $line (uniq split /\n/, ask_docker(qw(ps -f label=com.docker.compose.oneoff=False --format), $format)) {
		my ($directory, $env_files, $files, $name) = split /\t/, $line;
		next if !$files || $directory eq $own && (!$own_name || $name eq $own_name);
		my @started = split /,/, $files;
		my @named   = grep {/[.]ya?ml\z/} map { substr(read_file($_), 0, 1e6) =~ m{([\w./-]+)}ga } @started;
		my $room    = $BYTES_MAX;
		push @projects, with_real_paths($directory, $env_files, grep { ($room -= (-s $_) || 0) > 0 } @started, map { m{^/} ? $_ : "$directory/$_" } uniq @named);
	}
	return @projects;
}

# Print the lines of edits_for. Standard input has "file PATH" for what Compose reads, "runs IMAGE", and "project NAME" if
# the directory has several. The new name "-" stands for any update: each image is then tried alone, and its lines begin with its name.
sub print_tag_edits {
	my ($directory, $env_files, %wanted) = @_;
	my $input   = read_all(\*STDIN);
	my $project = with_real_paths($directory, $env_files, $input =~ /^file (.+)/mg);
	$project->{runs}     = { map { ($_ => 1) } $input =~ /^runs (.+)/mg };
	$project->{is_trial} = any { $_ eq '-' } values %wanted;
	my @projects = ($project, other_projects($directory, $input =~ /^project (.+)/m));
	my %texts    = map { ($_ => read_file($_)) } uniq grep {defined} map { (@{ $_->{files} }, @{ $_->{env_files} }, values %{ $_->{env_beside} }) } @projects;
	print without_rights(60, sub {
		return print map {"$_\n"} edits_for(\%wanted, \@projects, \%texts) if !$project->{is_trial};
		for my $old (sort keys %wanted) {
			print "$old $_\n" for edits_for({ $old => next_name($old) }, \@projects, \%texts);
		}
	}) // die "cannot read the compose files\n";
	return;
}

sub note_tag_values {
	my @lines = @_;
	mkdir $STATE, 0700;
	return write_state(tag_values_file(), join '', map {"$_\n"} uniq split(/\n/, read_file(tag_values_file())), @lines);
}
