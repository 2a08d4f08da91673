#!/usr/bin/env bats
# The check `services` finds the sites of proxies in containers, and probes containers only where it may.

# shellcheck disable=SC2016 # Perl expands these, and Traefik's rules have such quotes
load ../tools/case.sh

# The files below /proc and /sys are in the directory of the test. The host reaches 172.18.0.0/16 through a bridge of its own.
setup()
{
	start_case
	cd "$tmp" || exit
	touch connections requests listeners
	mkfifo port
	"$src/tests/tools/hostile_server.py" requests >port 3>&- &
	read -r SERVER_PORT <port
	export SERVER_PORT OPSDECK_LISTENERS=$tmp/listeners HOME=$tmp
	mkdir -p proc/net sys/class/net/{br-1,vmbr0}/bridge
	printf '%s %s %s 0 0 0 0 %s\n' vmbr0 00000000 010200C0 00000000 vmbr0 000200C0 00000000 00FFFFFF br-1 000012AC 00000000 0000FFFF >proc/net/route
	cat "$src"/tests/tools/divert.pl "$src"/checks/services/{on_demand,probe,sockets,sites,flat_settings,traefik,containers,trials,greetings,pages,links,host}.pl |
		sed -E "s#(['\"])/(proc|sys)/#\1$tmp/\2/#g" >host.pl
}

# container NUMBER NAME PORT [LINE...]: it listens on this port of 172.18.0.NUMBER.
container()
{
	local line
	mkdir -p "proc/$1/net"
	printf ' 0: 00000000:%04X 00000000:0000 0A 0\n' "$3" >"proc/$1/net/tcp"
	for line in "name /$2" "pid $1" 'state running' "image $2:1" "image_id $2-1" 'mode front' 'restart always' 'devices 0 false' \
		"network \"front\" \"172.18.0.$1\" []" "${@:4}"; do
		echo "container $1 $line"
	done >>listeners
}

# proxy PROGRAM RECORD...: opsdeck-proxy has printed these.
proxy()
{
	local records=("${@:2}")
	container 9 proxy 80 'port 80/tcp 80' 'port 443/tcp 443' "${records[@]/#/found }"
	echo "$1" >proc/9/comm
}
site() { printf '{"names":"%s","listens":"http:80","path":"/","upstreams":"%s"}' "$@"; }
setting() { printf '{"key":"%s","value":"%s"}' "$@"; }

probe() { : >connections && perl host.pl <<<"${1-}"; }
connected_only_to() { [ "$(sort -u connections | xargs)" = "$*" ]; }

@test "a port that is not published is probed at the container's address" {
	container 2 forms 7878
	has "$(probe)" '"name":"forms:7878/inside","result":"answered"'
	connected_only_to 172.18.0.2:7878
}

@test "an unknown port gets one try for each image" {
	container 2 game 7777
	printf 'SSH-2.0\r\n' >greeting
	lacks "$(probe)" game:7777
	is "$(wc -l <connections)" 1
	probe
	connected_only_to || fail "the port was tried again"
	sed -i s/game-1/game-2/ listeners
	probe
	connected_only_to 172.18.0.2:7777
}

@test "a port that has answered is an error once it is silent, also with a new image" {
	container 2 forms 7878
	probe
	sed -i s/forms-1/forms-2/ listeners
	SERVER_PORT=1
	has "$(probe)" '"name":"forms:7878/inside","result":"unreachable"'
	rm container-ports
	has "$(probe 'forms:7878/inside ok loopback')" '"name":"forms:7878/inside","result":"unreachable"'
}

@test "databases, other protocols, devices and jobs get no request" {
	container 2 postgres 7000
	container 3 queue 1883
	container 4 printer 9100
	container 5 zigbee 6638 'devices 1 false'
	container 6 tool 7000 'devices 0 true'
	container 7 job 8080 'restart no'
	said=$(probe $'queue:1883/inside ok loopback\nzigbee:6638/inside ok loopback')
	connected_only_to || fail "a port got a request that it must not get"
	has "$said" '"skipped":"port 6638 of zigbee"'
}

@test "a port that a proxy streams to a database gets no request" {
	container 2 proxy 13306 'found {"stream":"13306","to":"3306"}'
	probe
	connected_only_to || fail "the database got a request"
}

@test "an address that could be another machine's gets no request" {
	container 2 forms 8080 'network "front" "192.0.2.7" []'
	container 3 notes 8080 'network "front" "198.51.100.7" []'
	said=$(probe)
	connected_only_to || fail "another machine was probed"
	has "$said" 'cannot reach its address'
}

@test "the configuration of a proxy chooses no target" {
	container 2 zigbee 6638 'devices 1 false' 'network "back" "172.18.0.2" []'
	sed -i '/^container 2 network "front"/d' listeners
	echo 'tcp LISTEN 0 5 127.0.0.1:7000 0.0.0.0:* users:(("mystery",pid=9999999,fd=3))' >>listeners
	proxy nginx "$(site a.example 'http://198.51.100.7:81 http://localhost:7000 http://zigbee:6638 http://172.18.0.2:6638')"
	sed -i '/port 443/d' listeners
	has "$(probe)" '"name":"http://a.example/"'
	connected_only_to 127.0.0.1:80 || fail "the proxy chose a target"
}

@test "a proxy chooses no address to be probed at" {
	proxy nginx '{"names":"a.example","listens":"http:80:198.51.100.7","path":"/"}'
	sed -i '/port 443/d; s|port 80/tcp 80|& invalid IP|' listeners
	probe
	connected_only_to 127.0.0.1:80
}

@test "a pattern in a configuration looks up no account, and no secret leaves the files of Traefik" {
	mkdir -p proc/9 routes
	printf 'traefik\0--providers.file.directory=%s/routes\0' "$tmp" >proc/9/cmdline
	cat >routes/a.yml <<-'END'
		http:
		  routers: {a: {rule: "Host(`a.example`) && Path(`/api/webhook/fake`)"}, b: {rule: "Path(`/fake0123456789`)"}}
		  services: {a: {loadBalancer: {servers: [{url: "http://anna:fake,fake@cam:80/?a=1,2&b=fake"}, {url: "http://nas"}]}}}
	END
	said=$({
		sed '/^# Runs the files that follow/,/^__END__$/d; /^# Knows the containers/,$d' host.pl
		echo 'print join " ", paths_like(q{/none*" "~root}), paths_like("~root"), %{traefik_settings(9, {})};'
	} | perl)
	has "$said" http://cam:80,http://nas
	lacks "$said" fake
	lacks "$said" /root
}

@test "the container behind a site gets the site's name" {
	container 2 zigbee 8080 'devices 1 false' 'network "front" "172.18.0.2" ["web"]'
	proxy nginx "$(site a.example http://web:8080)"
	has "$(probe)" '"backend":"zigbee","connected":"1","container":"proxy","inner":"zigbee:8080/inside"'
	has "$(tr -d '\r' <requests | xargs)" 'Host: a.example X-Forwarded-Proto: https'
}

@test "Traefik's entry points say how a router is reached" {
	container 2 notes 8080 'exposed "8080/tcp"' 'label "com.docker.compose.service" "notes"' 'label "com.docker.compose.project" "my_home"'
	container 3 postgres 5432 'exposed "5432/tcp"'
	container 4 wiki 3000 'label "traefik.http.routers.w.rule" "Host(`wiki.example`)"' 'label "traefik.http.routers.w.entrypoints" "web"' \
		'label "traefik.http.services.w.loadbalancer.server.port" "3000"'
	proxy traefik "$(setting entrypoints.web.address :80)" "$(setting entrypoints.web.http.redirections true)" \
		"$(setting entrypoints.safe.address :443)" "$(setting entrypoints.safe.http.tls true)" "$(setting providers.docker true)" \
		"$(setting providers.docker.defaultrule 'Host(`{{ normalize .Name }}.example`)')"
	sed -i 's/^probe_all(grep.*//' host.pl
	is "$(probe | sed -n 's|.*"name":"\(http[^"]*\)".*"upstream":"\([^"]*\)".*|\1 \2|p' | xargs)" \
		'http://wiki.example/ wiki:3000 https://notes-my-home.example/ notes:8080'
}

@test "YAML and TOML in random styles give their settings" {
	"$src/tests/tools/random_settings.py" "${SEED:-1}" 200
	cat "$src/checks/services/flat_settings.pl" - >parse.pl <<-'END'
		local $/;
		for my $path (@ARGV) {
			open my $file, '<', $path;
			open my $flat, '<', $path =~ s/\w+$/flat/r;
			my $found = ($path =~ /yml$/ ? \&parse_yaml : \&parse_toml)->(readline $file);
			my $text = join '', sort map {"$_=$found->{$_}\n"} grep { length $found->{$_} } keys %$found;
			die "$path gives:\n$text", `cat $path` if $text ne readline $flat;
		}
	END
	perl parse.pl ./*.yml ./*.toml
}
