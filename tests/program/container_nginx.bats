#!/usr/bin/env bats
# Which process of a container may name the program of `nginx -t`. The directory of the test stands in for /proc.

load ../tools/case.sh

# process PID PARENT UIDS NAME
process()
{
	mkdir -p "$tmp/proc/$1/root"
	echo "$4" >"$tmp/proc/$1/comm"
	printf '%s: master process /tmp/other\0' "$4" >"$tmp/proc/$1/cmdline"
	printf 'PPid:\t%s\nUid:\t%s\nGid:\t0 0 0 0\n' "$2" "$3" >"$tmp/proc/$1/status"
	echo '0 0 4294967295' >"$tmp/proc/$1/uid_map"
	install -m 755 /dev/null "$tmp/proc/$1/exe"
}

# call COMMAND: the first process of the container is 10.
call()
{
	cd "$tmp"
	sh -efuc "$(sed 's#/proc/#./proc/#g' "$src/steps/container_nginx.sh")"'
		property() { case $1 in .State.Pid) echo 10 ;; *Source*) cat mounts ;; esac; }
		'"$1"
}

setup()
{
	start_case
	: >"$tmp/mounts"
}

@test "nginx is the first process, or its child" {
	process 10 1 '0 0 0 0' nginx
	is "$(call nginx_master)" 10
	process 10 1 '0 0 0 0' tini
	process 11 10 '0 0 0 0' nginx
	is "$(call nginx_master)" 11
	process 11 12 '0 0 0 0' nginx
	is "grandchild: $(call nginx_master)" 'grandchild: '
}

@test "borrowed rights do not reach the test" {
	process 10 1 '0 0 0 0' tini
	process 11 10 '1000 0 0 0' nginx
	is "other IDs: $(call nginx_master)" 'other IDs: '
	is "$(call 'id_inside 11 Uid uid_map')" 1000
	process 10 1 '0 0 0 0' nginx
	chmod u+s "$tmp/proc/10/exe"
	is "set-user-ID: $(call nginx_master)" 'set-user-ID: '
}

@test "a file that was replaced on the host is not tested" {
	process 10 1 '0 0 0 0' nginx
	printf '%s\n' "$tmp/proc" "$tmp/site 2" >"$tmp/mounts"
	printf '1 0 0:1 / %s rw\n' /data '/site\0402' >"$tmp/proc/10/mountinfo"
	touch "$tmp/site 2" "$tmp/new"
	ln "$tmp/site 2" "$tmp/proc/10/root"
	is "$(call nginx_master)" 10
	mv "$tmp/new" "$tmp/site 2"
	is "stale: $(call nginx_master)" 'stale: '
}

# shellcheck disable=SC2016 # code for sh
@test "an error after the syntax stops the restart, unless it is one of rights" {
	process 10 1 '0 0 0 0' nginx
	echo '0 0 4294967295' >"$tmp/proc/10/gid_map"
	printf '%s\n' '#!/bin/sh' 'echo "nginx: the configuration file a syntax is ok"' 'echo "nginx: [emerg] open() a failed ($ERROR)"' \
		'echo "nginx: configuration file a test failed"' | install /dev/stdin "$tmp/docker"
	check='engine=./docker object=a dir=. phase=state; refuse() { echo "$1"; }; fact() { :; }; how_to_read() { :; }; need_valid_nginx'
	is "$(ERROR='2: No such file or directory' call "$check")" nginx-rejects
	is "rights: $(ERROR='13: Permission denied' call "$check")" 'rights: '
}
