# shellcheck shell=bash disable=SC2034
# A Compose project of two services for docker1, and its images. Sourced in place of common.sh.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

checks=(files) host=docker1
host_keys() { [ "$1" != docker1 ] || echo 'watch: [/srv]'; }
boundary_of()
{
	echo 'inspect command'
	printf 'may %s\n' 'file * /srv/*' 'path * /srv/* owner=* group=* mode=*' 'compose * /srv/* images=* stays=* services=* project=* files=* data=* mounts=*' \
		'image * *:5000/* id=*' 'container * * stays=*'
}
prepare_hosts()
{
	publish db:1 one
	publish db:2 two
	publish db:3 sick
	publish app:latest one
}
shop() # DB_TAG
{
	printf 'file: /srv/shop/compose.yaml, content: "%s"' \
		"services:\n$(service app app:latest)$(service db "db:$1")    healthcheck: {test: [CMD, /bin/healthy], interval: 1s, retries: 1}\n"
}
up='compose: /srv/shop, do: up, stays: 1s'
stack()
{
	# shellcheck disable=SC2016 # the host's shell expands these
	on docker1 sh -c 'for c in $(docker ps -a --format "{{.Names}}" | sort); do echo $c $(docker exec $c cat /version 2>/dev/null); done' | xargs
}
