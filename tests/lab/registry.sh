# shellcheck shell=bash
# Stand-in applications in the registry of docker1. Sourced after common.sh.

registry=127.0.0.1:5000

# publish NAME:TAG VERSION [CHANGE]: an image that has this word in /version, and that Docker does not keep. The version "brief"
# ends after five seconds, and with "sick" /bin/healthy fails. CHANGE is a line of a Dockerfile, like "LABEL a=b".
publish()
{
	on docker1 sh -es "$registry/$1" "$2" "${3-}" >/dev/null <<-'END'
		cd "$(mktemp -d)"
		mkdir bin
		cp /bin/busybox bin
		for program in sh sleep cat grep httpd; do ln -s busybox bin/$program; done
		echo "$2" >version
		printf '%s\n' '#!/bin/sh' '! grep -q sick /version' >bin/healthy
		printf '%s\n' '#!/bin/sh' 'grep -q brief /version && sleep 5 && exit 3' 'trap exit TERM' 'sleep 100000 & wait' >bin/run
		chmod 0755 . bin/healthy bin/run
		old=$(docker images -q "$1")
		tar -cf - . | docker import -c 'CMD ["/bin/run"]' ${3:+-c "$3"} - "$1"
		docker push -q "$1"
		docker rmi "$1"
		[ -z "$old" ] || docker tag "$old" "$1"
	END
}

# service NAME IMAGE: its lines in a compose file, for a text of YAML in double quotes.
service() { printf '  %s:\\n    image: %s\\n    network_mode: none\\n' "$1" "$registry/$2"; }

# lend_curl HOST: the lab's images have no curl, so give the host that of this machine, with its libraries.
lend_curl()
{
	local curl
	curl=$(command -v curl) || fail "this machine has no curl"
	{ echo "$curl" && ldd "$curl" | grep -o '/[^ ]*'; } | tar -chPf - --transform 's|.*/||' -T - |
		on "$1" sh -ec 'mkdir -p -m 755 /opt/curl; tar -xf - -C /opt/curl'
	printf '%s\n' '#!/bin/sh' 'exec /opt/curl/ld-* --library-path /opt/curl /opt/curl/curl "$@"' | on "$1" install /dev/stdin /usr/bin/curl
}

# start_project NAME SERVICE=IMAGE...: write /srv/NAME/compose.yaml, and start it. Each service has a health check, and
# /srv/NAME/SERVICE as its /data.
start_project()
{
	local each
	{
		echo services:
		for each in "${@:2}"; do
			printf '%b' "$(service "${each%%=*}" "${each#*=}")"
			echo "    volumes: [./${each%%=*}:/data]"
			echo '    healthcheck: {test: [CMD, /bin/healthy], interval: 3s, retries: 1}'
		done
	} | on docker1 sh -ec "umask 022; mkdir -p /srv/$1; cd /srv/$1; cat >compose.yaml; docker compose --progress quiet up -d"
}

# versions_of PROJECT: print /version of its running containers, in the order of their names.
versions_of()
{
	on docker1 sh -c "docker ps -f label=com.docker.compose.project=$1 --format '{{.Names}}' | sort | xargs -I @ docker exec @ cat /version" | xargs
}

# digest_of NAME:TAG: print what the registry has.
digest_of() { on docker1 cat "/var/lib/docker-registry/docker/registry/v2/repositories/${1%:*}/_manifests/tags/${1#*:}/current/link"; }

# Let docker1 ask the registry now rather than tomorrow, and sweep. Set the param image_wait_days to 0 for proposals.
find_image_updates()
{
	on docker1 /usr/local/lib/opsdeck/opsdeck-images refresh
	sweep
}

# image_proposal PATTERN: print the ID of the waiting proposal whose title is "Update PATTERN".
image_proposal()
{
	local list
	list=$(deck max proposal list --all | grep -F "waiting (")
	grep -E "Update $1" <<<"$list" | grep -Eo 'P-[0-9]+' || fail "no proposal for $1 in: $list"
}
