# shellcheck shell=bash disable=SC2016,SC2154 # code for Compose and git; functions.sh comes first
# Ten projects in a checkout of max, each with its tag in another place. For test_checkout_*.sh, on docker1.

top=/home/max/stacks laptop=/var/tmp/laptop
projects=(plain tracked ignored default included photos left right pinned extended)

as_max() { setpriv --reuid max --regid max --init-groups env HOME=/home/max "$@"; }
digest_of() { cat "/var/lib/docker-registry/docker/registry/v2/repositories/${1%:*}/_manifests/tags/${1#*:}/current/link"; }

# project NAME LINE...: each line is a service, as "NAME: KEYS". Each service gets the next port.
project() {
	local line
	mkdir -p "$1"
	{
		echo services:
		for line in "${@:2}"; do echo "  ${line%%:*}: {network_mode: bridge, ports: ['127.0.0.1:$((++port)):8080'],${line#*:}}"; done
	} >"$1/compose.yaml"
}

write_projects() {
	local port=8100
	project plain "app: image: $registry/plain:1.0.0, volumes: [./data:/data, ./site.conf:/www/site.conf:ro]"
	echo "  # image: $registry/plain:1.0.0" >>plain/compose.yaml
	echo 'greeting hello' >plain/site.conf
	project tracked "app: image: '$registry/tracked:\${TAG}'"
	echo 'TAG="1.0.0" # the version' >tracked/.env
	project ignored "app: image: '\${IMAGE:?set it}', environment: {PASSWORD: \$PASSWORD}"
	printf 'PASSWORD=hunter-in-env\nexport IMAGE=%s' "$registry/ignored:1.0.0" | install -m 600 /dev/stdin ignored/.env
	project default "app: image: '$registry/default:\${TAG:-1.0.0}'"
	project common "app: image: $registry/included:1.0.0"
	mkdir included
	echo 'include: [../common/compose.yaml]' >included/compose.yaml
	project photos "server: image: '$registry/photos/server:\${PHOTOS_VERSION:-release}', env_file: .env, depends_on: [store]" \
		"worker: image: '$registry/photos/worker:\${PHOTOS_VERSION:-release}', env_file: .env" "store: image: $registry/store:1, env_file: .env"
	echo PHOTOS_VERSION=1.0.0 >photos/.env
	printf '%s\n' LEFT=1.0.0 RIGHT=1.0.0 >.env
	project left "app: image: '$registry/left:\$LEFT', env_file: .env"
	project right "app: image: '$registry/right:\$RIGHT', env_file: .env"
	ln -s ../.env left/.env
	ln -s ../.env right/.env
	project pinned "app: image: '$registry/pinned:\${TAG}@$(digest_of pinned:1.0.0)'"
	echo TAG=1.0.0 >pinned/.env
	project extended 'app: extends: {file: base.yml, service: base}'
	printf 'services:\r\n  base:\r\n    image: %s\r\n' "$registry/extended:1.0.0" >extended/base.yml
	printf '%s\n' /ignored/.env data/ >.gitignore
	echo 'My stacks' | tee README >NOTES
}

# Whatever git would run there leaves a line in /tmp/ran.
set_traps() {
	local hook
	printf '%s\n' '#!/bin/sh' 'echo "$0 $*" >>/tmp/ran' 'exit 1' | install /dev/stdin /usr/local/bin/trap
	install -m 666 /dev/null /tmp/ran
	for hook in {pre,post}-commit prepare-commit-msg commit-msg post-{merge,checkout,rewrite,index-change} pre-{push,auto-gc,merge-commit} reference-transaction; do
		as_max ln -s /usr/local/bin/trap "$top/.git/hooks/$hook"
	done
	as_max tee -a "$top/.git/config" >/dev/null <<-'END'
		[core]
		fsmonitor = /usr/local/bin/trap
		[filter "trap"]
		clean = /usr/local/bin/trap
		smudge = /usr/local/bin/trap
		[hook "trap"]
		command = /usr/local/bin/trap
		event = pre-commit
		[commit]
		gpgSign = true
		[gpg]
		program = /usr/local/bin/trap
	END
	echo 'README filter=trap' | as_max tee "$top/.git/info/attributes" >/dev/null
}

# The owner's own git, without the traps.
git_there() { as_max git -C "$top" -c core.hooksPath=/dev/null -c core.fsmonitor=false -c filter.trap.clean= -c commit.gpgSign=false "$@"; }

publish_all() { # VERSION
	local name
	for name in "${projects[@]/photos/photos/server}" photos/worker; do publish "$name:$1" "$1"; done
}

# Make $top a checkout of max, with a remote and a second clone.
put_under_git() {
	chown -hR max: "$top"
	as_max git config --global user.name Max
	as_max git config --global user.email max@example.org
	as_max git init -q --bare -b main /home/max/remote.git
	git_there init -q -b main
	git_there add -A
	git_there commit -qm 'My stacks'
	git_there remote add origin /home/max/remote.git
	git_there push -qu origin main
	as_max git clone -q /home/max/remote.git "$laptop"
}

start_all() {
	local name
	publish_all 1.0.0
	publish store:1 store
	mkdir "$top"
	(cd "$top" && write_projects)
	mkdir "$top/plain/data"
	echo first >"$top/plain/data/rows"
	put_under_git
	for name in "${projects[@]}"; do up "$top/$name"; done
	echo 'half done' | as_max tee -a "$top"/{README,NOTES,draft} >/dev/null
	git_there add NOTES
	set_traps
}

# page PORT [PATH]: what a client gets. The project plain has 8101.
page() { curl -fsS -m 10 "http://127.0.0.1:$1/${2-}" 2>&1; }
versions() { for port in {8101..8112}; do page "$port"; done | sort | uniq -c | xargs; }
uncommitted() { git_there status --porcelain | paste -sd ,; }
