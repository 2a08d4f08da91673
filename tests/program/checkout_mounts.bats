#!/usr/bin/env bats
# Git does not run in a repository that a container can change. Docker is a stand-in, and the mounts are real.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p stacks/{.git/refs,wiki/data} elsewhere bin
	: >stacks/.git/config
	: >file
	: >socket
	# The files `writable`, `read-only` and `volumes` have the paths of the container's mounts, and `roots` those with its user.
	cat >bin/docker <<-'END'
		#!/bin/sh
		[ ! -e "fails-$1" ] || exit 1
		case $* in
		ps*) echo c1 ;;
		*'$.'*) exit 125 ;; # as Podman does
		*Config.User*) sed "s/^/c1 $(sed s/:/%3A/ user) /" roots ;;
		*'"volume"'*) [ ! -s volumes ] || echo v1 ;;
		*'not .RW'*) cat read-only ;;
		container*) cat writable ;;
		volume*) sed 's/^/none /' volumes ;;
		version*) cat version ;;
		info*) pwd ;;
		esac
		[ "$1" != container ] || ! grep -s . error >&2
	END
	printf '#!/bin/sh\n' >bin/podman
	chmod +x bin/*
	touch writable read-only volumes roots
	echo root >user
	echo 20.10 >version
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
	for step in root 0 root:root 0:999; do
		echo "$step" >user
		is "$(verdict)" used
	done
	for step in 1000:0 rooted; do
		echo "$step" >user
		is "$(verdict)" git-mounted
	done
}

@test "no character in a path hides a mount" {
	for step in 'disk 2' 'a\c' $'a\tb'; do
		ln -sfn "$step" link
		mv stacks "$step"
		ln -s "$step" stacks
		echo "$tmp/link" >writable
		is "$(verdict)" git-mounted
		rm stacks
		mv "$step" stacks
	done
	step='nor a later one'
	mkdir 'a\c'
	printf '%s\n' "$tmp/a\\c" "$tmp/stacks" >writable
	is "$(verdict)" git-mounted
}

@test "a read-only mount counts if the repository is on a file system below it" {
	mkdir -p 'disk 2/new 3'
	unshare -rm mount --bind stacks elsewhere || skip 'no namespace for mounts'
	echo "$tmp/disk 2" >read-only
	is "$(verdict)" used
	is "$(verdict 'mount --bind stacks "disk 2/new 3"')" git-mounted

	step='since Docker 25, only if an old client has made the container'
	uname -r | awk -F . '{ exit $1 * 1000 + $2 < 5012 }' || return 0
	echo 26.1 >version
	mkdir -p containers/c1
	echo '{}' >containers/c1/config.v2.json
	is "$(verdict 'mount --bind stacks "disk 2/new 3"')" used
	echo '{"ReadOnlyNonRecursive":true}' >containers/c1/config.v2.json
	is "$(verdict 'mount --bind stacks "disk 2/new 3"')" git-mounted
	step='and not if it is as good as root'
	echo "$tmp/socket" >roots
	is "$(verdict 'mount --bind stacks "disk 2/new 3"')" used
}

@test "a container that has just been removed is no obstacle" {
	echo 'Error response from daemon: No such container: c2' >error
	is "$(verdict)" used
	echo "$tmp/stacks" >writable
	is "$(verdict)" git-mounted
	step='another error is'
	: >writable
	echo 'dial unix /run/docker.sock: connect: no such file or directory' >>error
	is "$(verdict)" git-mounts-unlisted
}

@test "git runs as the owner of the checkout" {
	step='the account of git'
	[ "$(id -u)" != 0 ] || chown 1234 stacks/.git || skip 'no other account'
	printf '%s\n' '#!/bin/sh' 'echo "$1"' | install /dev/stdin bin/opsdeck-as
	is "$(lib=$tmp/bin sh -efuc "$(cat "$src/steps/checkouts.sh")"'; in_checkout "$PWD/stacks" head')" "$(stat -c %u stacks/.git)"
}
