
# ---- what a commit changes in a project, and which rights that gives ----
#
# Compose gets new keys with each release. So every key of a service counts as a right, unless it is known to be none.

my $HARMLESS = join '|', qw(
	annotations attach blkio_config build command container_name cpu\w* depends_on develop dns\w* domainname entrypoint environment
	expose extra_hosts healthcheck hostname image init labels links logging mac_address mem\w* oom\w* pids_limit platform
	profiles pull_policy restart scale shm_size stdin_open stop_\w+ tmpfs tty ulimits working_dir x-.*
);

# To lose one of these is to gain rights.
my $RESTRAINT = qr/^(?:cap_drop|read_only|user|security_opt no-new-privileges|network_mode none|networks internal)\b/;

# True for a volume or a network that Compose makes for this project alone, and in the usual way.
sub is_own {
	my ($project, $type, $key) = @_;
	my %definition = %{ $project->{$type}{$key} // {} };
	return !$definition{external} && !$definition{driver_opts} && ($definition{driver} // 'local') =~ /^(?:local|bridge)\z/
		&& ($definition{name} // "$project->{name}_$key") eq "$project->{name}_$key";
}

sub mount_right {
	my ($mount, $project) = @_;
	my ($source, $volume) = ($mount->{source} // return, $mount->{type} eq 'volume' && $project->{volumes}{ $mount->{source} });
	return if $mount->{type} eq 'volume' && is_own($project, 'volumes', $source);
	return join ', ', $volume ? dig($volume, 'driver_opts.device') // $volume->{name} : $source, dig($mount, 'bind.propagation') // (),
		$mount->{read_only} ? 'read-only' : ();
}

sub network_rights {
	my ($key, $project) = @_;
	my $network = $project->{networks}{$key} // {};
	return $network->{internal} ? "internal $key" : (), is_own($project, 'networks', $key) ? () : join ', ', $network->{name}, $network->{driver} // ();
}

# Return what a key's value gives, as texts. Of a value that is not understood, only a checksum is left, since it may have a secret.
sub rights_of_key {
	my ($key, $value, $project) = @_;
	return map { mount_right($_, $project) } @$value if $key eq 'volumes';
	return map { network_rights($_, $project) } sort keys %$value if $key eq 'networks';
	return map { join(':', grep {defined} @$_{qw(host_ip published target)}) . '/' . ($_->{protocol} // 'tcp') } @$value if $key eq 'ports';
	return map { $_->{file} // ($_->{environment} ? "\$$_->{environment}" : ()) } map { $project->{$key}{ $_->{source} } // {} } @$value
		if $key eq 'secrets' || $key eq 'configs';
	return map { ref ? $_->{source} : $_ } @$value if $key eq 'devices';
	return map { ref ? $_->{path} : $_ } ref $value ? @$value : $value if $key eq 'env_file';
	return dig($value, 'resources.reservations.devices') ? 'devices' : () if $key eq 'deploy';
	return map { ref ? '#' . unpack '%32N*', to_json($_) . '   ' : $_ || () } ref $value eq 'ARRAY' ? @$value : $value;
}

sub rights_of {
	my ($service, $project) = @_;
	my @keys = grep { defined $service->{$_} && !/^(?:$HARMLESS)\z/ } sort keys %{ $service // {} };
	return map { my $key = $_; map {"$key $_"} rights_of_key($key, $service->{$key}, $project) } @keys;
}

sub only_in { my ($these, $those) = @_; my %has = map { ($_ => 1) } @$those; return grep { !$has{$_} } @$these }

# Return the project in the output of `resolve` in steps/checkout_resolve.sh, with the env files of its services.
sub resolved_project {
	my ($text) = @_;
	my ($project, $listed) = map { from_json($_) } $text || '{}', $text =~ /\n(\{.*)\n\z/;
	$project->{services}{$_}{env_file} = $listed->{services}{$_}{env_file} for keys %{ $project->{services} // {} };
	return $project;
}

# Print "unlisted" if the new env files are not known, "changed" if the project differs, "service added|changed|removed NAME",
# "gains SERVICE KEY VALUE", "loses SERVICE KEY VALUE", "drops SERVICE" if its container is gone afterwards, "image NAME" for all that
# a changed project would run, and "builds SERVICE DIRECTORY".
sub print_changes {
	my ($old_text, $new_text, @running) = @_;
	my ($old, $new) = map { resolved_project($_) } $old_text, $new_text;
	print "unlisted\n" if $new_text =~ /^unlisted\n\z/m;
	delete @$_{ grep {/^x-/} keys %$_ } for $old, $new;
	my $differs = to_json($old) ne to_json($new);
	my @lines   = $differs ? 'changed' : ();
	for my $name (uniq sort { $a cmp $b } map { keys %{ $_->{services} // {} } } $old, $new) {
		my ($was, $is) = map { $_->{services}{$name} } $old, $new;
		my ($had, $has) = ([ rights_of($was, $old) ], [ rights_of($is, $new) ]);
		push @lines, 'service ' . ($was ? $is ? 'changed' : 'removed' : 'added') . " $name" if to_json($was // '') ne to_json($is // '');
		push @lines, "drops $name" if $was && (!$is || ($was->{container_name} // '') ne ($is->{container_name} // ''));
		next if !$is;
		push @lines, map({"gains $name $_"} grep { !/$RESTRAINT/ || /^user / } only_in($has, $had)), map {"loses $name $_"} grep {/$RESTRAINT/} only_in($had, $has);
		next if $is->{profiles} && !any { $_ eq $name } @running;
		push @lines, $is->{build} ? "builds $name " . ($is->{build}{context} // '') : $differs ? "image $is->{image}" : ();
	}
	print tr/\0-\x1f\x7f/?/r, "\n" for @lines;
	return;
}
