# shellcheck shell=bash
# Real proxies in containers on docker1: Debian's nginx, and the Traefik and Caddy of conda-forge. Sourced in place of common.sh.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"
# shellcheck source=tests/lab/proxy_programs.sh
. "$lab_dir/proxy_programs.sh"

checks=(files image-updates services) cases=proxies
host_keys() { [ "$1" != docker1 ] || echo 'tags: [linux, compose], watch: [/etc/hostname], params: {image_wait_days: 0}'; }

# The programs are mounted, since the lab's Docker copies each layer.
prepare_hosts()
{
	local name
	lend_curl docker1
	on bastion cat /usr/sbin/nginx | on docker1 install -D /dev/stdin /opt/tools/nginx
	for name in traefik caddy; do on docker1 install /dev/stdin "/opt/tools/$name" <"$proxies/bin/$name"; done
	# shellcheck disable=SC2016 # for the host's shell
	on_docker 'for name in app:1.0.0 traefik:v3.7.1 nginx:1.22.1 caddy:2 postgres:17; do publish $name fine; done' >/dev/null
}

services() { deck max get services --csv | grep docker1; }
summary() { finding docker1 services; }
