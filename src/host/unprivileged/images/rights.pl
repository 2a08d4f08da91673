
# ---- what a commit changes in a project, and which rights that gives ----
#
# Compose gets new keys with each release. So every key of a service counts as a right, unless it is known to be none.

my $HARMLESS = join '|', qw(
	annotations attach blkio_config build command container_name cpu\w* depends_on develop dns\w* domainname entrypoint environment
	env_file expose extra_hosts healthcheck hostname image init labels links logging mac_address mem\w* oom\w* pids_limit platform
	profiles pull_policy restart scale shm_size stdin_open stop_\w+ tmpfs tty ulimits working_dir x-.*
);

# To lose one of these is to gain rights.
my $RESTRAINT = qr/^(?:cap_drop|read_only|user|security_opt no-new-privileges)\b/;

sub mount_right {
	my ($mount, $project) = @_;
	my $volume = $mount->{type} eq 'volume' && $project->{volumes}{ $mount->{source} // '' } || {};
	my $source = $mount->{type} eq 'bind' ? $mount->{source} : dig($volume, 'driver_opts.device') // $volume->{name};
	# The project's own volumes have its name.
	return if !defined $source || index($source, "$project->{name}_") == 0;
	return $source . ($mount->{read_only} ? ', read-only' : '');
}

# Return what a key's value gives, as texts. Of a value that is not understood, only a checksum is left, since it may have a secret.
sub rights_of_key {
	my ($key, $value, $project) = @_;
	return map { mount_right($_, $project) } @$value if $key eq 'volumes';
	return map { join ':', grep {defined} @$_{qw(host_ip published target)} } @$value if $key eq 'ports';
	return map { $project->{$key}{ $_->{source} }{file} // () } @$value if $key eq 'secrets' || $key eq 'configs';
	return map { $_->{source} // $_ } map { ref ? $_ : { source => $_ } } @$value if $key eq 'devices';
	return grep { index($_, "$project->{name}_") } map { $project->{networks}{$_}{name} // $_ } keys %$value if $key eq 'networks';
	return dig($value, 'resources.reservations.devices') ? 'devices' : () if $key eq 'deploy';
	return if $key eq 'network_mode' && $value eq 'none';
	return map { ref ? '#' . unpack '%32N*', to_json($_) . '   ' : $_ || () } ref $value eq 'ARRAY' ? @$value : $value;
}

sub rights_of {
	my ($service, $project) = @_;
	my @keys = grep { defined $service->{$_} && !/^(?:$HARMLESS)\z/ } sort keys %{ $service // {} };
	return map { my $key = $_; map {"$key $_"} rights_of_key($key, $service->{$key}, $project) } @keys;
}

sub only_in { my ($these, $those) = @_; my %has = map { ($_ => 1) } @$those; return grep { !$has{$_} } @$these }

# Print "changed" if the project differs, "service added|changed|removed NAME", "gains SERVICE KEY VALUE", "loses SERVICE KEY VALUE",
# "image NAME" for all that a changed project would run, and "builds SERVICE DIRECTORY".
sub print_changes {
	my ($old, $new, @running) = @_;
	delete @$_{ grep {/^x-/} keys %$_ } for $old, $new;
	my $differs = to_json($old) ne to_json($new);
	my @lines   = $differs ? 'changed' : ();
	for my $name (uniq sort { $a cmp $b } map { keys %{ $_->{services} // {} } } $old, $new) {
		my ($was, $is) = map { $_->{services}{$name} } $old, $new;
		my ($had, $has) = ([ rights_of($was, $old) ], [ rights_of($is, $new) ]);
		push @lines, 'service ' . ($was ? $is ? 'changed' : 'removed' : 'added') . " $name" if to_json($was // '') ne to_json($is // '');
		next if !$is;
		push @lines, map({"gains $name $_"} grep { !/$RESTRAINT/ || /^user / } only_in($has, $had)), map {"loses $name $_"} grep {/$RESTRAINT/} only_in($had, $has);
		next if $is->{profiles} && !any { $_ eq $name } @running;
		push @lines, $is->{build} ? "builds $name " . ($is->{build}{context} // '') : $differs ? "image $is->{image}" : ();
	}
	print tr/\0-\x1f\x7f/?/r, "\n" for @lines;
	return;
}
