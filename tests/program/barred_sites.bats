#!/usr/bin/env bats
# The check `services` takes no site from a file or container that a `never` line bars.

# shellcheck disable=SC2016 # Perl expands these
load ../tools/case.sh

# find_sites PERL: run an expression with the check's functions, and print what it and they have found.
find_sites()
{
	{
		cat "$src"/checks/services/{probe,sockets,sites,flat_settings,traefik,containers}.pl
		echo "print join ' ', ($1), %not_probed;"
	} | sed "s|/usr/local/lib/opsdeck/boundary|$tmp/boundary|" | perl
}

setup()
{
	start_case
	mkdir "$tmp/available" "$tmp/enabled"
	for site in open hidden; do
		echo "server { server_name $site.example; }" >"$tmp/available/$site"
		ln -s "../available/$site" "$tmp/enabled/$site"
	done
}

@test "a barred file is not read, also behind a link" {
	has "$(find_sites "map { \$_->{text} } read_included('$tmp/enabled/*')")" hidden.example
	for pattern in "$tmp/available/hid*" "$tmp/enabled/[gh]idde?"; do
		printf 'never %s\n' "$pattern" "$tmp/avail" >"$tmp/boundary"
		said=$(find_sites "map { \$_->{text} } read_included('$tmp/enabled/*')")
		has "$said" open.example
		lacks "$said" hidden.example
		has "$said" "boundary bars it"
	done
	echo "never $tmp/available/" >"$tmp/boundary"
	lacks "$(find_sites "map { \$_->{text} } read_included('$tmp/enabled/*')")" .example
}

@test "the file of a site on the host is the one behind its link" {
	is "$(find_sites "real_path('$tmp/enabled/open')")" "$tmp/available/open"
}

@test "the labels of a barred container are not read" {
	sites='map { @{$_->{names}} } traefik_sites({},
		{1 => {name => "vault", labels => {"traefik.http.routers.a.rule" => "Host(`hidden.example`)"}}})'
	has "$(find_sites "$sites")" hidden.example
	echo "never vault" >"$tmp/boundary"
	lacks "$(find_sites "$sites")" hidden.example
}

@test "a proxy in a container has no sites if a file that it mounts is barred" {
	sites='map { @{$_->{names}} } proxy_sites({name => "proxy", mounts => {"/data" => "/srv/proxy/data"},
		found => [{file => "/data/1.conf"}, {names => "hidden.example", listens => "http:80", path => "/"}]}, {})'
	echo "never /srv/proxy/data/keys" >"$tmp/boundary"
	has "$(find_sites "$sites")" hidden.example
	for pattern in /srv/proxy '/srv/proxy/data/*.conf' proxy; do
		echo "never $pattern" >"$tmp/boundary"
		lacks "$(find_sites "$sites")" hidden.example
	done
}

@test "the file of a site stays within a mount of its container" {
	file_of() { find_sites "site_file({mounts => {'/etc/nginx' => '/srv/etc', '/etc/nginx/a.conf' => '/srv/a', '/data' => '/srv/data'}}, {source => '$1', is_alone => 1})"; }
	is "$(file_of /etc/nginx/b.conf)" 'site_file /srv/etc/b.conf is_alone 1'
	is "$(file_of /etc/nginx/a.conf)" 'site_file /srv/a is_alone '
	for path in /etc/nginx/../../etc/shadow /etc/nginx2/b.conf /data/nginx/proxy_host/1.conf; do is "$(file_of $path)" ''; done
}
