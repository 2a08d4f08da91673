#!/usr/bin/env bats
# What opsdeck-proxy finds in files with the structure that Nginx Proxy Manager 2.12 to 2.17 gives them.

# shellcheck disable=SC2016 # nginx has such variables
load ../tools/case.sh

# put PATH TEXT: a file of the container, whose root is the directory of the test.
put() { install -Dm 644 /dev/stdin "$tmp$1" <<<"${2//include \//include $tmp/}"; }

# host KIND NAME BODY
host()
{
	put "/data/nginx/$1/$2.conf" "# $2
		map \$scheme \$hsts { https \"max-age=1; preload\"; }
		server {
		  listen 80; listen [::]:80; server_name $2; http2 off;
		  include conf.d/include/assets.conf;
		  $3
		  include /data/nginx/custom/server[.]conf;
		}"
}

# proxy_host NAME TARGET BODY
proxy_host() { host proxy_host "$1" "set \$forward_scheme http; set \$server \"$2\"; set \$port 8080; $3"; }

records()
{
	cat "$src"/checks/services/{probe,sockets,sites,flat_settings,traefik}.pl "$src/src/host/unprivileged/proxy.pl" - <<<'print_proxies("");' |
		sed -E "s#(['\"])/(proc|etc/nginx)/#\1$tmp/\2/#g; s#m\{\(.d\+\)\}#m{(\\\\d+)\$}#" | perl
}

# finds LINE...: each is NAME PATH UPSTREAM, for the names that a visitor could use.
finds()
{
	is "$(records | sed -En 's/.*"names":"([^"]*\.[^"]*)","path":"([^"]*)","source":"[^"]*"(,"upstreams":"([^"]*)")?.*/\1 \2 \4/p' | xargs)" "$*"
}

setup()
{
	start_case
	front='location / { include conf.d/include/proxy.conf; }'
	put /proc/9/comm nginx
	put /etc/nginx/nginx.conf 'events { include /data/nginx/custom/events[.]conf; }
		http {
		  map "$host|$http_host" $name { "~*^(?<a>[^|]+)\|\k<a>$" "$host"; default $host; }
		  include /etc/nginx/conf.d/*.conf;
		  include /data/nginx/default_host/*.conf;
		  include /data/nginx/proxy_host/*.conf;
		  include /data/nginx/redirection_host/*.conf;
		  include /data/nginx/dead_host/*.conf;
		}
		stream { include /data/nginx/stream/*.conf; }'
	put /etc/nginx/conf.d/include/proxy.conf 'proxy_pass $forward_scheme://$server:$port$request_uri;'
	put /etc/nginx/conf.d/include/assets.conf 'location ~* ^.*\.(css|js|png)$ { expires @30m; include conf.d/include/proxy.conf; }'
	put /etc/nginx/conf.d/include/force-ssl.conf 'set $test ""; if ($scheme = "http") { set $test "H"; } if ($test = H) { return 301 https://$host; }'
	put /etc/nginx/conf.d/production.conf 'server { listen 81 default; server_name nginxproxymanager;
		location /api/ { proxy_set_header X-Peer "fake"; proxy_pass http://127.0.0.1:3000/; } }'
}

@test "a proxy host is found, also with TLS or an access list" {
	proxy_host a.example wiki "$front"
	proxy_host b.example shop "listen 443 ssl; ssl_certificate_key /etc/letsencrypt/live/npm-1/privkey.pem; include conf.d/include/force-ssl.conf; $front"
	proxy_host c.example notes 'location / { auth_basic "Log in"; allow 10.0.0.0/8; deny all; satisfy any; include conf.d/include/proxy.conf; }'
	finds a.example / http://wiki:8080 b.example / http://shop:8080 c.example / http://notes:8080
	has "$(records | grep '"names":"b.example"')" https:443
	lacks "$(records)" fake
	lacks "$(records)" skipped
}

@test "a custom location has its own upstream" {
	proxy_host a.example wiki "location /phpmyadmin { proxy_pass http://admin:80/x; include conf.d/include/assets.conf; } $front"
	proxy_host b.example unused 'location / { proxy_pass http://shop:3000; include conf.d/include/assets.conf; }'
	finds a.example / http://wiki:8080 a.example /phpmyadmin http://admin:80 b.example / http://shop:3000
}

@test "a redirection and a dead host have no upstream" {
	host redirection_host a.example 'location / { return 301 $scheme://b.example$request_uri; }'
	host dead_host c.example 'location / { return 404; }'
	finds a.example / c.example /
}

@test "the default page, a disabled host and a stream are no sites" {
	host default_host default-host.localhost 'location / { return 404; }'
	put /data/nginx/proxy_host/1.conf '# a.example'
	put /data/nginx/stream/2.conf 'server { listen 13306 reuseport; listen [::]:13306 reuseport; proxy_pass db:3306; }'
	finds
	has "$(records)" '{"stream":"13306","to":"3306"}'
}

@test "files and directories that cannot be read are named" {
	proxy_host a.example wiki "$front"
	host dead_host c.example ''
	chmod 0 "$tmp"/data/nginx/{proxy_host/a.example.conf,dead_host}
	if [ "$(id -u)" = 0 ]; then
		perl() { setpriv --bounding-set=-dac_override,-dac_read_search perl; }
	fi
	said=$(records)
	chmod 700 "$tmp/data/nginx/dead_host"
	has "$said" 'a.example.conf","text":"the account of the checks cannot read this file'
	has "$said" 'dead_host","text":"the account of the checks cannot read this directory'
}

@test "a site is alone in its file only without other names, settings or applications" {
	site() { echo "server { server_name $1; location / { proxy_pass http://a; } ${2-} }"; }
	put /etc/nginx/conf.d/1.conf "$(site one.example) server { listen 81; server_name one.example; return 301 https://one.example; }"
	put /etc/nginx/conf.d/2.conf "$(site two.example) $(site other.example)"
	put /etc/nginx/conf.d/3.conf "$(site three.example) gzip on;"
	put /etc/nginx/conf.d/4.conf "$(site four.example 'location /b { proxy_pass http://b; }')"
	put /etc/nginx/conf.d/5.conf "$(site five.example) server { listen 81; server_name five.example; location / { proxy_pass http://b; } }"
	put /etc/nginx/conf.d/6.conf "$(site six.example) server { listen 81; server_name six.example; root /www; }"
	put /etc/nginx/conf.d/7.conf 'server { server_name seven.example; location / { root /www; } location /a { proxy_pass http://a; } }'
	put /etc/nginx/conf.d/8.conf "$(site eight.example 'location /files { root /www; }')"
	put /etc/nginx/conf.d/9.conf "$(site nine.example 'location /.well-known/acme-challenge/ { root /www; }')"
	is "$(records | sed -En 's/.*"is_alone":"1".*"names":"([^"]*example)".*"source":"[^"]*\/([^"/]*)".*/\1 \2/p' | sort -u | xargs)" 'nine.example 9.conf one.example 1.conf'
}
