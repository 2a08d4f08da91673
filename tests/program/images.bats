#!/usr/bin/env bats
# What opsdeck-images finds, with the real curl and stand-ins for Docker and a registry. tests/lab/test_image_updates.sh
# has the real ones.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	# The child without rights must get from here to its file.
	chmod 711 .
	mkdir bin shop
	cat "$src"/src/host/unprivileged/images/{common,tags,registry,candidates,settings}.pl | install -m 644 /dev/stdin unprivileged.pl
	cat "$src"/src/host/{images/common,without_rights,images/{access,others,projects,tag_files,services,layer,dependents,commits}}.pl |
		sed -E "s#^(my .(LIB|STATE|LOGINS|CERTS) *= ).*#\1'$PWD/\2';#; s#^(my .UNPRIVILEGED = ).*#\1'./unprivileged.pl';#" >functions
	sed '/^my .WAIT_SECONDS/s/10/300/' "$src/src/host/images/main.pl" | cat functions - >helper
}

start_registry() # LINE...
{
	command -v curl >/dev/null || skip "curl is not installed"
	printf '%s\n' "$@" >tags
	command -v openssl >/dev/null || skip "openssl is not installed"
	openssl req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.2 -keyout - >tls.crt 2>/dev/null
	mkdir LIB
	touch fault LIB/opsdeck-host
	python3 "$src/tests/tools/registry.py" 3>&- &
	wait_for test -s port
	registry=127.0.0.1:$(cat port)
	install -D tls.crt "CERTS/$registry/ca.crt"
	echo "{\"auths\": {\"$registry\": {\"auth\": \"bG9naW4=\"}}}" >LOGINS
	printf '%s\n' '#!/bin/sh' 'cat "docker-$1"' | install /dev/stdin bin/docker
	printf '%s\n' '#!/bin/sh' 'cat "podman-$1"' | install /dev/stdin bin/podman
	PATH=$PWD/bin:$PATH
	touch podman-ps
	echo 1 >docker-ps
	echo '{"RegistryConfig": {"InsecureRegistryCIDRs": ["127.0.0.0/8"]}}' >docker-info
}

runs() # NAME:TAG [VERSION-LABEL]: the project has this image, which was built in 2024.
{
	local key=com.docker.compose.project
	echo "services: {app: {image: '$registry/$1'}}" >shop/compose.yaml
	echo "[{\"Id\": \"1\", \"Name\": \"/shop-app-1\", \"Image\": \"1\", \"Config\": {\"Image\": \"$registry/$1\", \"Labels\":
		{\"$key\": \"shop\", \"$key.working_dir\": \"$PWD/shop\", \"$key.config_files\": \"$PWD/shop/compose.yaml\"}}}]" >docker-container
	echo "[{\"Id\": \"1\", \"Created\": \"2024-01-01T00:00:00Z\", \"Os\": \"linux\", \"Architecture\": \"amd64\",
		\"RepoDigests\": [\"$registry/${1%:*}@sha256:$(printf %064d 0)\"],
		\"Config\": {\"Labels\": {\"org.opencontainers.image.version\": \"${2-}\"}}}]" >docker-image
}

report() { perl helper report 2>&1; }

# Ask again, and print the class and tag of each candidate, and any error.
found() { perl helper refresh && report | sed 's/"image":.*//' | { grep -Eo '"(class|tag|error)":"[^"]*' || true; } | cut -d '"' -f 4 | paste -sd ' '; }

@test "the tag rule" {
	cat functions - >rule <<-'END'
		load_unprivileged();
		while (<STDIN>) {
			my ($tag, $wanted, @tags) = split;
			my ($best) = newer_tags($tag, @tags);
			my $got = $best ? class_of_change(parse_tag($tag), $best) . ":$best->{tag}" : 'none';
			print "$tag: $got\n" if $got ne $wanted;
		}
	END
	perl rule >wrong 2>&1 <<-'END'
		1.4.9 patch:1.4.10 1.4.8 1.4.10 1.5 2 latest 1.5.0-rc1 1.5.0rc1 1.5.0_beta
		1.4 minor:1.12 1.5 1.12 1.13.0
		7 major:8 7.1 8 20260101
		3.2.1 none 22.04.1 2024.1.1 3.2.1 v3.2.1
		v1.0.0 minor:v1.1.0 1.1.0 v1.1.0
		v1.0.0 minor:1.1.0 1.1.0
		2.1-slim minor:2.2-slim 2.3 2.3-slim-arm 2.2-slim
		2.1.0-pg15 none 2.1.0-pg16 2.2.0-pg16
		2.1.0-20 none 2.1.0-22
		2.1.0-alpine3.20 none 2.1.0-alpine3.21
		2.1.0-1 patch:2.1.0-2 2.1.0-2
		2.1.0-r9-ls40 patch:2.1.0-r10-ls41 2.1.0-r10-ls41 2.1.0-r9-ls42
		3.0.0-beta.9 patch:3.0.0-rc.1 3.0.0-alpha.20 3.0.0-rc.1
		5.1-20260101 patch:5.1-20260201 5.1-20260201 5.1-20251201
		5.1-0a1b2c3 minor:5.2-9f8e7d6 5.1-fffffff 5.2-9f8e7d6
		lts-4.0 minor:lts-4.1 lts-4.1 edge-4.2 4.3
		2026-01-30 minor:2026-02-01 2026-02-01 2026.03.01
		pr-12 none pr-13
		1234567 none 2345678
		latest none 1.0
		RELEASE.2026-03-04T10-20-30Z minor:RELEASE.2026-11-17T01-15-00Z RELEASE.2026-11-17T01-15-00Z RELEASE.2026-12-01T01-15-00Z.fips
		2.5.0p9 patch:2.5.0p10 2.5.0p10 2.5.0p8 2.6.0b1
		10.10.7ubu2404-ls74 minor:10.11.0ubu2404-ls2 10.11.0ubu2404-ls2 10.11.1ubu2604-ls3
		1.4.2 patch:1.4.3 1.4.3 1.99.0 1.4.20260101
		1.4 minor:1.99 1.40 1.99
	END
	is "$(cat wrong)" ''
}

@test "a patch raises only the last number" {
	for tags in '1.2.3 1.2.10' 'v16.3-alpine v16.4-alpine' '16 16'; do
		perl helper is-patch "a:${tags% *}" "a:${tags#* }" || fail "$tags is refused"
	done
	for tags in '1.2.3 1.3.3' '1.2.3 1.2.2' '1.2.3 1.2.4-debug' '1.2.3 1.2.4.1' '16 17' 'latest latest' 'os-3.1 os-3.1'; do
		! perl helper is-patch "a:${tags% *}" "a:${tags#* }" || fail "$tags passes for a patch"
	done
}

@test "a patch keeps a database in its series" {
	printf '%s\n' '#!/bin/sh' "echo '[{\"Config\": {\"Volumes\": {\"/var/lib/mysql\": {}}}}]'" | install /dev/stdin bin/docker
	while read -r wanted name old new id; do
		is "$name:$old $(PATH=$PWD/bin:$PATH perl helper is-patch "$name:$old" "$name:$new" "$id" 2>&1 && echo yes || echo no)" "$name:$old $wanted"
	done <<-'END'
		no mariadb 10.5 10.11
		no mariadb 11 11
		no postgres 9.5 9.6
		no store 10.5 10.11 1
		yes mariadb 10.5.1 10.5.2
		yes mariadb 10.5 10.5
		yes postgres 16.3 16.4
	END
}

@test "the best of each series is found, sparingly" {
	start_registry '1.0.0 2023' '1.0.1 2025' '1.0.2 2025' '1.1.0 2025' '1.8.0 2025 - s390x' '1.9.0 2020' '2.0.0 2025'
	runs app:1.0.0
	is "$(found)" 'major 2.0.0 minor 1.1.0 patch 1.0.2'
	: >requests
	has "$(report)" '"candidates":'
	is "$(cat requests)" ''

	step="an earlier candidate stays, with its age, and is not fetched again"
	sed -i 's/"seen":"[0-9]*"/"seen":"5"/g' STATE/*
	echo '1.0.3 2025' >>tags
	is "$(found)" 'major 2.0.0 minor 1.1.0 patch 1.0.3 patch 1.0.2'
	has "$(report)" '"seen":"5","tag":"1.0.2"'
	is "$(grep -c 'GET.*/manifests/' requests)" 2
}

@test "only the next major version is examined, unless the first number is a date" {
	start_registry '29.0.10 2025' '30.0.3 2025' '30.0.4 2025' '31.0.1 2025' '2025.12.1 2025' '2026.1.0 2026'
	runs app:29.0.9
	is "$(found)" 'major 30.0.4 patch 29.0.10'
	runs app:2024.1.0
	is "$(found)" 'major 2026.1.0'
}

@test "each major version of PostgreSQL is examined" {
	start_registry '15 2024' '16 2025' '17 2025' '18 2025'
	runs app:15
	sed -i 's/"Config": {/&"Env": ["PG_MAJOR=15"], /' docker-image
	has "$(found)" 'major 18 major 17 major 16'
}

@test "a newer tag of another form is reported as such" {
	start_registry
	while read -r tag wanted others; do
		runs "app:$tag"
		tr ,: '\n ' <<<"$tag:2024,$others" >tags
		sed -i 's/"Os"/"RootFS": {"Layers": ["layer-2024"]}, &/' docker-image
		perl helper refresh
		is "$tag $(report | sed -n 's/.*"tag":"\([^"]*\)","unlike".*/\1/p' | grep . || echo -)" "$tag $wanted"
	done <<-'END'
		0.301.5 2026.04.1 2026.04.1:2026
		1.1.11-1 1.1.14 1.1.14:2025
		2.1.0-alpine3.20 2.2.0-alpine3.21 2.2.0-alpine3.21:2025,2.3.0-slim:2025
		1.0.0-rc.1 1.0.0 1.0.0:2025
		1.4.2 1.99.0 1.99.0:2025
		5.0.3 - 20.04.1:2020
		3.22 - 20260108:2026,3.22.1:2025,3.23.0-rc1:2025,3.23.0-0a1b2c3:2025
	END
}

@test "a tag that cannot be ordered is reported as such" {
	start_registry 'git-0a1b2c3 2025' 'stable 2025'
	runs app:git-0a1b2c3
	has "$(report)" '"unordered":"1"'
	runs app:stable
	lacks "$(report)" unordered
}

@test "a long list of tags is read to its end, if need be in several runs" {
	start_registry '1.0 2023' '1.1 2025'
	runs app:1.0
	echo long >fault
	is "$(found)" 'minor 1.1'
	echo circle >fault
	is "$(found)" 'minor 1.1 its list of tags has no end'

	rm STATE/*
	: >fault
	sed -i '/^my .LIST_SECONDS/s/480/-1/' unprivileged.pl
	printf '%s\n' '1.2 2025' '1.0 2023' '2.0 2025' >tags
	has "$(found)" 'the host reads on'
	is "$(found)" 'major 2.0 minor 1.2'
}

@test "the present tag is examined even if the list fails, and the first failure is remembered" {
	start_registry '3 2025' '4 2025'
	runs app:3
	echo cut >fault
	is "$(found)" 'digest 3 its answer is cut short'
	sed -i 's/"failing":"[0-9]*"/"failing":"5"/' STATE/*
	perl helper refresh
	has "$(report)" '"failing":"5"'
	: >fault
	is "$(found)" 'major 4 digest 3'
	lacks "$(report)" failing
}

@test "a tag that moves keeps its earlier digests, and the oldest of them" {
	start_registry
	runs app:3
	for day in {10..20}; do
		echo "3 20$((day + 15))" >tags
		perl helper refresh
		sed -i -E "s/\"seen\":\"[0-9]{3,}\"/\"seen\":\"$day\"/g" STATE/*app*
	done
	is "$(report | grep -Eo '"replaced":"1","seen":"[0-9]+","tag":"3","verb":"update"' | cut -d '"' -f 8 | xargs)" '19 18 17 16 15 14 13 10'
	step='its makers go back to an earlier image'
	echo '3 2028' >tags
	perl helper refresh
	is "$(report | grep -Eo '"seen":"[0-9]+"' | cut -d '"' -f 4 | xargs)" '13 10'
}

@test "the search leaves half of the quota to the pulls" {
	start_registry '1.0 2023' '1.1 2025'
	runs app:1.0
	echo quota >fault
	has "$(found)" 'half of its quota'
	lacks "$(cat requests)" 'GET /v2/app/manifests'
	: >fault
	is "$(found)" 'minor 1.1'
	step='what is known costs no pull'
	echo quota >fault
	is "$(found)" 'minor 1.1'
}

@test "a pull waits while the registry limits it" {
	printf '%s\n' '#!/bin/sh' 'echo >>tries' '[ "$(wc -l <tries)" -gt "$failures" ] || { echo "$error" >&2; exit 1; }' | install /dev/stdin bin/docker
	pull()
	{
		rm -f tries limited
		PATH=$PWD/bin:$PATH failures=$1 error=$2 sh -ec '. "$1"; engine=docker dir=.
			sleep() { :; }; fact() { echo "$1"; }; refuse() { echo "$1"; exit; }
			pull_patiently a:1 a@sha256:0; echo pulled' - "$src/steps/containers.sh" | uniq -c | xargs
	}
	is "$(pull 2 'toomanyrequests: You have reached your pull rate limit')" '2 waiting-for-registry 1 pulled'
	is "$(pull 99 'unexpected status: 429 Too Many Requests')" '5 waiting-for-registry 1 pulls-limited'
	is "$(pull 1 'manifest unknown: sha256:429')" '1 cannot-pull'
}

@test "a database names its major version in a variable" {
	start_registry 'pg16 2025 0.9.0 amd64 PG_MAJOR=16'
	runs app:pg16 0.8.0
	sed -i 's/"Labels"/"Env": ["PGDATA=\/data", "PG_MAJOR=16"], &/' docker-image
	is "$(found)" 'digest pg16'
	rm STATE/*
	echo 'pg16 2025 0.8.0 amd64 PG_MAJOR=17' >tags
	is "$(found)" 'major pg16'
}

@test "Redis names its version in a variable, which counts only in its own image" {
	start_registry
	while read -r name version wanted; do
		echo "alpine 2025 - amd64 REDIS_VERSION=$version" >tags
		rm -rf STATE
		runs "$name:alpine"
		sed -i 's/"Labels"/"Env": ["REDIS_VERSION=8.2.1"], "ExposedPorts": {"6379\/tcp": {}}, &/' docker-image
		is "$name $version $(found)" "$name $version $wanted alpine"
	done <<-'END'
		redis 8.4.0 digest
		redis 9.0.0 major
		app 8.4.0 major
	END
}

# also NAME STATUS LABEL=VALUE...: add a container with the tag NAME to the directory of the project.
also()
{
	python3 - "$@" <<-'END'
		import copy, json, sys
		containers = json.load(open("docker-container"))
		new = copy.deepcopy(containers[0])
		new.update(Id=sys.argv[1], Name="/" + sys.argv[1], State={"Status": sys.argv[2]})
		new["Config"]["Image"] = new["Config"]["Image"].replace(":1.0", ":" + sys.argv[1])
		new["Config"]["Labels"].update(("com.docker.compose." + label).split("=") for label in sys.argv[3:])
		json.dump(containers + [new], open("docker-container", "w"))
	END
}

@test "a stopped container counts only if a running one waits for it" {
	start_registry
	runs app:1.0
	also web running depends_on=db:service_started:false,init:service_completed_successfully:false
	also init exited service=init
	also db exited service=db
	is "$(report | grep -F '"directory"' | grep -Eo '"tag":"[^"]+' | cut -d '"' -f 4 | xargs)" '1.0 init web'
}

@test "the projects of one directory are examined apart" {
	start_registry '1.1 2025'
	runs app:1.0
	printf '%s\n' '[ "$1" != foresee ] || echo "$6" >>foreseen' >LIB/opsdeck-host
	lacks "$(report)" shares_directory
	also other exited project=other
	perl helper refresh
	has "$(report)" '"shares_directory":"1"'
	is "$(cat foreseen)" $'\nproject=shop'
}

@test "containers outside Compose are reported, unless they are barred" {
	start_registry '1.1 2025'
	runs app:1.0
	sed -i 's/com.docker.compose/other/g' docker-container
	has "$(report)" '"tag":"1.1"'
	has "$(report)" '"engine":"docker","image":"'"$registry"'/app:1.0","name":"shop-app-1"'

	step='Podman has its own settings, and may show the same containers as Docker'
	for file in ps container image; do cp docker-$file podman-$file; done
	sed -i 's/"other.project"/"PODMAN_SYSTEMD_UNIT"/; s|"/shop-app|"shop-app|' podman-container
	echo "{\"registries\": {\"search\": [], \"$registry\": {\"Insecure\": true}}}" >podman-info
	echo '{}' >docker-info
	is "$(found)" 'minor 1.1'
	has "$(report)" '"engine":"podman"'
	has "$(report)" '"unit":"shop"'
	sed -i "s|$registry/|localhost/|" podman-container
	has "$(report)" '"unasked":"it did not come from a registry"'

	step='containers are reported unless they are barred'
	echo 'never shop-*' >LIB/boundary
	is "$(report)" ''
	rm podman-ps
	has "$(report)" '"silent":"1"'
}

@test "a login goes to no other address" {
	start_registry '1.1 2025'
	runs app:1.0
	is "$(found)" 'minor 1.1'
	has "$(grep token requests)" 'Basic bG9naW4='
	echo realm >fault
	is "$(found)" 'minor 1.1'
	is "$(grep ^127.0.0.2 requests | cut -d ' ' -f 4 | uniq)" None
}

@test "only the registry itself may do without TLS" {
	start_registry '1.1 2025'
	runs app:1.0
	for fault in plain-realm plain-blob; do
		echo $fault >fault
		is "$(found)" 'it refers to an address without TLS'
	done
	echo realm >fault
	rm -r CERTS
	is "$(found)" 'its certificate is not trusted'
}

@test "a part of the list is no answer" {
	start_registry '1.0 2023' '1.1 2025'
	runs app:1.0
	echo cut >fault
	is "$(found)" 'its answer is cut short'
	echo limit >fault
	has "$(found)" 'HTTP 429'
}

@test "neither an empty document nor a date in the future hides an update" {
	start_registry '1.1 2025'
	runs app:1.0
	echo empty-manifests >fault
	is "$(found)" 'its manifest names no image'
	echo empty-blobs >fault
	is "$(found)" 'its image names no platform'
	: >fault
	sed -i s/2024-/2099-/ docker-image
	is "$(found)" 'minor 1.1'
}

@test "a new digest is major unless a version says otherwise" {
	start_registry
	while read -r image old new wanted; do
		runs "$image" "$old"
		echo "${image#*:} 2025 $new" >tags
		is "$image $old $new $(found | cut -d ' ' -f 1)" "$image $old $new $wanted"
	done <<-'END'
		app:latest - - major
		app:latest 1.2 v1.3.0-ls4 digest
		app:latest 1.2 2.0 major
		app:latest 1.2 1.1
		app:latest 24.04 24.04 major
		app:3 - - digest
		mariadb:11 11.4.1 11.8.1 major
	END
}

@test "an image that is named by a digest alone follows latest, as a major version" {
	start_registry 'latest 2025 1.3'
	runs "app@sha256:$(printf %064d 0)" 1.2
	sed -i 's/@sha256@/@/' docker-image
	is "$(found)" 'major latest'
	has "$(report)" '"same_series":"1"'
	has "$(report)" '"untagged":"1"'
	step='latest is older, or is missing'
	for line in 'latest 2023 1.1' '1.3 2025'; do
		echo "$line" >tags
		is "$(found)" ''
		has "$(report)" '"unordered":"1"'
	done
}

@test "a new index is no update if this platform's image is the same" {
	start_registry '1.0 2024'
	runs app:1.0
	sed -i 's/"Os"/"RootFS": {"Layers": ["layer-2024"]}, &/' docker-image
	is "$(found)" ''
	sed -i s/layer-2024/another/ docker-image
	is "$(found)" 'digest 1.0'
}

@test "what the step foresees holds an update back, or makes its copy partial" {
	start_registry '1.1 2025'
	runs app:1.0
	printf '%s\n' '[ "$1" != foresee ] || cat foreseen' >LIB/opsdeck-host
	echo "held $registry/app:1.0 it would lose this" >foreseen
	has "$(report)" '"obstacle":"it would lose this"'
	printf '%s\n' 'held other:1 why' partial >foreseen
	touch -d '-6 minutes' STATE/project*
	has "$(report)" '"partial":"1"'
	lacks "$(report)" obstacle
	step='it is stopped half way'
	echo '[ "$1" != foresee ]' >>LIB/opsdeck-host
	perl helper refresh
	has "$(report)" '"obstacle":"the host could not examine'
}

@test "the step says where a tag is written, and a barred project has no line" {
	start_registry '1.1 2025'
	runs app:1.0
	printf '%s\n' '[ "$1" != foresee ] || cat foreseen' >LIB/opsdeck-host
	touch base.yml
	printf '%s\n' "file $PWD/base.yml" "in $registry/app:1.0 .env" "variable $registry/app:1.0 TAG /p/.env" >foreseen
	has "$(report)" '"in":[".env"]'
	has "$(report)" '"variable":"TAG","variable_in":"/p/.env"'
	step='an included file has changed'
	echo "fixed $registry/app:1.0 why" >foreseen
	touch -d '-1 minute' STATE/project*
	has "$(report)" '"fixed":"why"'
	echo 'never shop-*' >LIB/boundary
	is "$(report)" ''
}

@test "the lines of a checkout are marked while a fetch is still running" {
	start_registry 'app 1.0'
	runs app:1.0
	echo "[ \$1 != checkouts ] || echo $PWD/shop" >LIB/opsdeck-host
	lacks "$(perl helper commits)" fetching
	has "$(flock STATE/.commits perl helper commits)" '"fetching":"1"'
}

@test "root does not read the answers of a registry" {
	[ "$(id -u)" = 0 ] || skip "this needs root"
	is "$(echo 'print without_rights(60, sub { print "$< $> $( $)" })' | cat functions - | perl | tr ' ' '\n' | uniq)" 65533
	step='its code is loaded only without rights'
	echo 'print "$> "' >unprivileged.pl
	is "$(echo 'print without_rights(60, sub { })' | cat functions - | perl)" '65533 '
}

# differences SERVICE-JSON: compare it with a container that has a variable, a proxy and the network of "vpn".
differences()
{
	printf '%s\n' '#!/bin/sh' 'echo "[{\"Id\": \"7\", \"Name\": \"/vpn\"}]"' | install /dev/stdin bin/docker
	cat functions - >compare <<-'END'
		my $container = { Id => 1, Name => '/app', Config => { Hostname => '', Env => [ 'A=1', 'http_proxy=p' ] },
			HostConfig => { NetworkMode => 'container:7' } };
		print join ', ', differences($container, {}, from_json($ARGV[0]), {});
	END
	PATH=$PWD/bin:$PATH perl compare "$1"
}

@test "the settings of a container are compared with its service" {
	local same='{"environment": {"A": "1"}, "network_mode": "container:vpn"}'
	is "$(differences "$same" 2>&1)" 'variable http_proxy'
	echo '{"proxies": {}}' | install -m 600 /dev/stdin LOGINS
	is "$(differences "$same" 2>&1)" ''
	is "$(differences '{"environment": {"A": "2", "B\nC": ""}, "network_mode": "service:tor", "user": "a"}' 2>&1)" \
		'variable A, variable B?C, network tor, user'
}

@test "a child that fails is not taken for a result" {
	rm unprivileged.pl
	has "$(differences '{}' 2>&1 || true)" 'cannot compare the settings of app'
	refused 1 'enrol the host again' perl helper is-patch a:1.0.0 a:1.0.1
}

@test "the menu of a row proposes to skip the version, or to stay on the series" {
	export OPSDECK_STATE=$tmp/state
	git init -q -b main ops
	mkdir ops/checks
	sed -n 's/^ *\({.*traefik\)/\1/p' "$src/checks/image-updates/samples/week.yml" >image-updates.images.out
	cd ops
	cp -r "$src"/checks/{reachable,image-updates} checks
	printf 'estate: images\nhosts:\n  a: {transport: replay, replay: %s, tags: [compose]}\n' "$tmp" >fleet.yml
	git add -A && git commit -qm "an estate"
	sweep
	menu='wait-for operator;command;type updates;key enter;wait-for v3.2.0;filter;type v3.2.0;key enter;bottom;propose;wait-for traefik:v3.2.0 on a'
	run_cockpit 120x30 "$menu;key t;wait-for image_series"
	has "$(cat "$tmp/screen")" 'stay on the series traefik:2 on a'
}

@test "the check finds the same checkouts as the steps" {
	mkdir -p LIB stacks/{.git,wiki,blog,own/.git} 'my stacks/.git'
	"$src/tests/tools/runner-source" >LIB/opsdeck-host
	echo 'print join(" ", checkouts_of(map { { directory => $_ } } @ARGV))' | cat functions - >tops
	is "$(perl tops "$PWD"/{stacks/{wiki,blog,own},'my stacks'} /nonexistent)" "$PWD/stacks $PWD/stacks/own"
	step='a failure is not taken for none'
	echo 'exit 1' >LIB/opsdeck-host
	has "$(perl tops "$PWD/stacks" 2>&1 || true)" 'does not list the checkouts'
}

@test "the names that a proxy looks up only once" {
	cat functions - >names <<-'END'
		print join(' ', read_all(\*STDIN) =~ /$UPSTREAM/g), "\n";
	END
	is "$(perl names <<-'END'
		proxy_pass "http://a:80"; fastcgi_pass b:9000; proxy_pass http://$late;
		upstream u { server c backup; server d:80 weight=2; }
		server s1 e check port 80
		server s2 f:80 check
		.host = "g";
	END
	)" 'a b c d e f g'
}
