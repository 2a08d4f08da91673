#!/usr/bin/env bats
# Git does not run in a repository that a container can change. Docker is a stand-in, and the mounts are real.

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p stacks/{.git/refs,wiki/data} elsewhere bin
	: >stacks/.git/config
	: >file
	: >socket
	# The files `writable` and `volumes` have the paths of the container's mounts, and `roots` those if it runs as root.
	cat >bin/docker <<-'END'
		#!/bin/sh
		[ ! -e "fails-$1" ] || exit 1
		case $* in
		ps*) echo c1 ;;
		*Config.User*) sed 's/^/c1 /' roots ;;
		*'not .RW'*) ;;
		*'"volume"'*) [ ! -s volumes ] || echo v1 ;;
		container*) cat writable ;;
		volume*) sed 's/^/none /' volumes ;;
		version*) echo 20.10 ;;
		esac
	END
	printf '#!/bin/sh\n' >bin/podman
	chmod +x bin/*
	touch writable volumes roots
}

# verdict [COMMAND]: run the command first, in a namespace for mounts.
verdict()
{
	local script
	script="$(sed "s#/run/docker.sock#$tmp/socket#" "$src"/steps/{writable_mounts,checkouts}.sh)"'
		newline="
"
		may_obey() { :; }
		fact() { echo "$1"; }
		if may_use_checkout "$PWD/stacks"; then echo used; else echo "$distrust"; fi'
	PATH=$tmp/bin:$PATH ${1:+unshare -rm} sh -efuc "${1:-:}; $script"
}

@test "a mount of the repository, of a part of it, or of a directory above it" {
	echo "$tmp/stacks/wiki/data" >writable
	is "$(verdict)" used
	ln -s stacks/.git/refs link
	for step in / "$tmp" "$tmp/stacks" "$tmp/stacks/.git/config" "$tmp/link"; do
		echo "$step" >writable
		is "$(verdict)" git-mounted
	done
	step='a volume that is bound there'
	: >writable
	echo "$tmp/stacks" >volumes
	is "$(verdict)" git-mounted
}

@test "the file that names the repository of a worktree counts too" {
	mv stacks/.git repository
	echo "gitdir: $tmp/repository" >stacks/.git
	is "$(verdict)" used
	for step in stacks repository; do
		echo "$tmp/$step" >writable
		is "$(verdict)" git-mounted
	done
}

@test "a bind mount gives it no other name" {
	unshare -rm mount --bind stacks elsewhere || skip 'no namespace for mounts'
	for step in 'stacks elsewhere elsewhere' 'stacks elsewhere elsewhere/.git/refs' 'stacks/.git/refs elsewhere elsewhere' 'stacks/.git/config file file'; do
		echo "$tmp/${step##* }" >writable
		is "$(verdict "mount --bind ${step% *}")" git-mounted
	done
	echo "$tmp/elsewhere/wiki" >writable
	is "$(verdict 'mount --bind stacks elsewhere')" used
}

@test "an engine that does not answer is no proof" {
	for step in ps container; do
		touch "fails-$step"
		is "$(verdict)" git-mounts-unlisted
		rm "fails-$step"
	done
}

@test "only the engine's own socket makes a container as good as root" {
	echo "$tmp/stacks" >writable
	: >docker.sock
	echo "$tmp/docker.sock" >roots
	is "$(verdict)" git-mounted
	echo "$tmp/socket" >roots
	is "$(verdict)" used
}
