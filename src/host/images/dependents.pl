
# ---- the containers that stop working when another is restarted or replaced ----

my $PROXY_FILES_MAX = 2000;
my $PROXY_BYTES_MAX = 4e6;
my @PROXY_DIRECTORIES = qw(/etc/nginx /usr/local/openresty/nginx/conf /config/nginx /data/nginx /etc/haproxy /usr/local/etc/haproxy /etc/varnish);

# These directives of nginx, HAProxy and Varnish look a name up only once. With a variable, nginx does so for each request.
my $UPSTREAM = qr{(?:^|[\s;\{])(?:\w+_pass\s+["']?(?:\w+://)?+|server\s+(?:[\w.-]+[ \t]+(?=[\w.-]+(?::|[^;\n]*(?:\n|\z))))?|\.host\s*=\s*")([\w.-]+)};

sub names_of {
	my ($container) = @_;
	my $networks = $container->{NetworkSettings}{Networks} // {};
	my @names    = (name_of($container), $container->{Config}{Hostname} // (), map { list_of($_->{Aliases}) } values %$networks);
	my @long;
	for my $network (keys %$networks) {
		push @long, map {"$_.$network"} @names;
	}
	return map {lc} @names, @long;
}

sub share_a_network {
	my ($one, $other) = map { $_->{NetworkSettings}{Networks} // {} } @_[ 0, 1 ];
	return any { $other->{$_} && !/^(?:bridge|host|none)\z/ } keys %$one;
}

# Return the names in the configuration of a proxy in this container.
sub upstreams_of {
	my ($container) = @_;
	return in_container($container, sub {
		my ($can_look) = @_;
		my @queue = $can_look ? (@PROXY_DIRECTORIES, grep {m{^/.*\.(?:conf|cfg|vcl)\z}} list_of($container->{Args})) : ();
		my $left  = $PROXY_BYTES_MAX;
		for (1 .. $PROXY_FILES_MAX) {
			my $path = shift @queue // last;
			if (-l $path) {
				push @queue, readlink($path) =~ s{^(?!/)}{$path =~ s{[^/]*\z}{}r}er;
			} elsif (-d _) {
				push @queue, files_in($path);
			} elsif (-f _) {
				my $text = head_of($path, $left);
				$left -= length $text;
				print "$_\n" for uniq $text =~ s/#.*//gr =~ /$UPSTREAM/g;
			}
		}
	});
}

sub project_of { my ($container) = @_; return compose_label($container, 'project.working_dir') }

# Return the hosts in variables like BACKEND=wiki:80. The client of a database looks its name up for each connection.
sub backends_of {
	my ($container) = @_;
	my @values = map {/^\w*(?:HOST|SERVER|BACK|UPSTREAM|TARGET|ADDR|FORWARD|DEST|PROXY)\w*=(.*)/is}
		grep { !/^(?:\w*_)?(?:NO_|ALLOW|TRUST)/i && !/^(?:\w*_)?(?:DB|DATABASE|POSTGRES(?:QL)?|PG|MYSQL|MARIADB|MONGO(?:DB)?|REDIS)(?:_|HOST)/i } list_of($container->{Config}{Env});
	return map {m{^(?:\w+://)?(?:[^/]*@)?([\w.-]+)}} map { split /[\s,;|="'\[\]]+/ } @values;
}

# A command that names another container may be a forwarder. Within a project, a restart is cheap, so any hint counts.
sub names_used_by {
	my ($user, $provider) = @_;
	$user->{names_used} //= [ upstreams_of($user), backends_of($user), join(' ', list_of($user->{Args})) =~ m{(?:^|//|[^\w./-])(\w[\w.-]*)}g ];
	return @{ $user->{names_used} } if !project_of($user) || project_of($user) ne project_of($provider);
	my $values = join ' ', map {s/^[^=]*=//r} list_of($user->{Config}{Env});
	return @{ $user->{names_used} }, $values =~ m{([\w.-]+):\d}g, $values =~ m{//([\w.-]+)}g,
		map {s/:.*//r} split /,/, compose_label($user, 'depends_on');
}

# Return "namespace" if the user lives in a namespace of the provider, "address" if it may have kept its address, or nothing.
sub dependency {
	my ($user, $provider) = @_;
	return if $user == $provider;
	my %is_shared = map { ($_ // '' => 1) } @{ $user->{HostConfig} }{qw(NetworkMode PidMode IpcMode)};
	return 'namespace' if any { $is_shared{"container:$_"} } $provider->{Id}, name_of($provider);
	return if !$user->{State}{Running} || !share_a_network($user, $provider);
	my %is_used = map { (lc() => 1) } names_used_by($user, $provider);
	# A service is often named after its program, and so is its twin in another project.
	delete @is_used{ names_of($user) };
	return (any { $is_used{$_} } names_of($provider)) ? 'address' : ();
}

# Print "HOW USER PROVIDER" for the containers that depend on the named ones, and for those that depend on them.
sub print_dependents {
	my @names      = @_;
	my @containers = sort { name_of($a) cmp name_of($b) } inspect('container', split ' ', ask_docker(qw(ps -aq)));
	my %is_seen    = map { ($_ => 1) } @names;
	my @queue      = grep { $is_seen{ name_of($_) } } @containers;
	while (my $provider = shift @queue) {
		for my $user (grep { compose_label($_, 'oneoff') ne 'True' } @containers) {
			my $how = dependency($user, $provider) or next;
			print join(' ', $how, name_of($user), name_of($provider)), "\n";
			push @queue, $user if !$is_seen{ name_of($user) }++;
		}
	}
	return;
}
