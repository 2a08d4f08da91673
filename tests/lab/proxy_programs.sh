# shellcheck shell=bash
# The Traefik and Caddy of conda-forge, in $proxies/bin. Sourced after common.sh.

proxies=${OPSDECK_LAB_DIR:-/var/tmp/opsdeck-lab}/proxies
(
	flock 9
	[ -x "$proxies/bin/traefik" ] || micromamba create -qy -p "$proxies" -c conda-forge traefik caddy >/dev/null
) 9>/run/lock/opsdeck-lab-proxies || skip "this story needs micromamba, to get Traefik and Caddy from conda-forge"
