# The part of opsdeck-proxy that never has root's rights. It sees only the container's files, and follows the parsers of the
# check `services`. It prints records that checks/services/containers.pl reads, and no other text from a configuration.

sub print_site {
	my ($site) = @_;
	# Nginx Proxy Manager calls its page for unknown names so.
	my @names = grep { $_ ne 'default-host.localhost' } @{$site->{names}};
	my %common = (names => "@names", listens => join ' ', map {"$_->[0]:$_->[1]"} @{$site->{listens}});
	my $source = $site->{source};
	@common{'source', 'is_alone'} = ($source->{path}, $source->{has_one_site} && keys %{$source->{routes}} <= 1 ? 1 : '') if $source;
	for my $path (grep { $site->{paths}{$_} && !is_secret_path($_) } sort keys %{$site->{paths}}) {
		# Such a pattern only gives some of the site's files other headers, or a cache.
		next if $path !~ m{^/} && ($path =~ /[(|]css[|)]/ || "@{$site->{paths}{$path}}" eq "@{$site->{paths}{'/'} || []}");
		# A URL can have a password, and its path or query a token.
		my @upstreams = map { m{^(\w+://)(?:.*@)?([\w.-]+(?::\d+)?)} ? "$1$2" : () } @{$site->{paths}{$path}};
		print format_record({%common, path => $path, upstreams => "@upstreams"});
	}
}

sub print_proxies {
	my ($environment) = @_;
	my %pid_of = map { (program_of($_) => $_) } sort { $b <=> $a } map {m{(\d+)}} glob '/proc/[0-9]*';
	print_site($_) for $pid_of{nginx} ? nginx_sites({pid => $pid_of{nginx}}) : ();
	my $admin = {pid => $pid_of{caddy}, port => 2019};
	print_site($_) for $pid_of{caddy} ? caddy_sites($admin, [$admin]) : ();
	if ($pid_of{traefik}) {
		my $settings = traefik_settings($pid_of{traefik}, {map { split /=/, $_, 2 } grep {/=/} split /\0/, $environment});
		print format_record({key => $_, value => $settings->{$_}}) for sort keys %$settings;
	}
	print format_record({stream => $_, to => $stream_to{$_}}) for sort keys %stream_to;
	print format_record({file => $_}) for @files_read;
	print format_record({skipped => $_, text => $not_probed{$_}}) for sort keys %not_probed;
}
