#!/usr/bin/env bats
# How opsdeck-backup treats repositories behind ssh and rclone. ssh is real, but only prints its settings.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd "$tmp"
	mkdir bin
	{
		# backup_open.bats tests which files are trusted.
		echo 'is_trusted() { true; }'
		cat "$src"/src/host/{backup_locate,opsdeck-backup}.sh
	} >helper
	install /dev/null bin/restic
	install /dev/null bin/borg
	printf '%s\n' '#!/bin/sh' "cat $tmp/rclone.conf" | install /dev/stdin bin/rclone
	echo RESTIC_PASSWORD=word >settings
	PATH=$tmp/bin:$PATH
}

open() { sh helper "$2" "$tmp/settings" - "$1" "${@:3}" 3>&-; }
locate() { open "$@" locate | sort | paste -sd ' '; }

@test "an alias of ssh is resolved as the job's ssh would" {
	ssh=$(command -v ssh) || skip "it needs ssh"
	printf '%s\n' 'Host vault tunnel' 'HostName 127.0.0.1' 'Host tunnel' 'ProxyJump far' 'Match originalhost box user me' 'HostName ::1' \
		'Host boxed' 'HostName localhost' 'Port 2222' >config
	echo "BORG_RSH=ssh -F $tmp/config" >>settings
	is "$(locate borg ssh://me@vault:2222/srv/borg)" 'sftp:[127.0.0.1]:2222/srv/borg'
	is "$(locate borg me@box:borg)" 'sftp:[::1]:borg'
	is "$(locate borg you@box:borg)" 'sftp:[box]:borg'
	is "$(locate borg boxed:/srv/borg)" 'rest:[localhost]'
	is "$(locate borg tunnel:/srv/borg)" ''
	printf '%s\n' '#!/bin/sh' "exec $ssh -F $tmp/config \"\$@\"" | install /dev/stdin bin/ssh
	is "$(locate restic sftp:vault:/srv/restic)" 'sftp:[127.0.0.1]:/srv/restic'
}

@test "the remotes of rclone are followed to their storage" {
	printf '[%s]\ntype = %s\n%s\n\n' disk local '' usb alias 'remote = disk:/mnt/usb' safe crypt 'remote = usb:vault' cloud b2 'key = SECRET' \
		far crypt 'remote = cloud:bucket' nas sftp 'host = nas' dav webdav 'url = https://me:SECRET@localhost:8443/dav' \
		pool union 'upstreams = /mnt/a cloud:b:ro nas:/c' loop alias 'remote = loop:' >rclone.conf
	printf 'RCLONE_CONFIG_OWN_%s\n' TYPE=alias REMOTE=/mnt/own >>settings
	while read -r remote wanted; do
		step=$remote
		is "$(locate restic "rclone:$remote")" "$wanted"
	done <<-'END'
		/srv/a /srv/a
		:local:/srv/a /srv/a
		disk:/srv/a /srv/a
		usb:a /mnt/usb/a
		safe:a /mnt/usb/vault
		own:a /mnt/own/a
		far:a
		nas:/a sftp:[nas]:/a
		nas,port=2222:/a rest:[nas]
		dav:a rest:localhost:8443
		pool:a /mnt/a sftp:[nas]:/c
		loop:a unknown
		missing:a unknown
	END
	step="a configuration that cannot be read"
	rm rclone.conf
	if open restic rclone:usb:a locate; then fail "it has succeeded"; fi
}

@test "borg yields to a job that begins while it opens a remote repository" {
	printf '%s\n' '#!/bin/sh' "[ -e $tmp/job ]" | install /dev/stdin bin/pgrep
	printf '%s\n' '#!/bin/sh' 'echo archive; exit 2' >bin/borg
	refused 2 archive open borg ssh://far/borg list
	printf '%s\n' '#!/bin/sh' '[ "$1" = list ] || exit 2' ": >$tmp/job" 'exec sleep 20' >bin/borg
	refused 75 'in use' open borg ssh://far/borg list
}

@test "a borg that is a single binary tries the lock of a remote repository, and reads without it" {
	printf '%s\n' '#!/bin/sh' 'exit 1' | install /dev/stdin bin/pgrep
	printf '%s\n' '#!/bin/sh' 'echo "$*"' >bin/borg
	is "$(open borg ssh://far/borg --bypass-lock list)" '--bypass-lock list'
	printf '%s\n' '#!/bin/sh' '[ "$1" != --bypass-lock ] || exit 0' \
		'echo "Failed to create/acquire the lock /borg/lock.exclusive (timeout)." >&2; exit 2' >bin/borg
	refused 75 'in use' open borg ssh://far/borg --bypass-lock list
}

# A repository without its index looks as it does in the middle of a commit.
@test "borg writes no index beside the job of another host, and keeps no job waiting" {
	rm bin/borg
	grep -qs '^#!.*python' "$(command -v borg)" || skip "it needs the package borgbackup"
	printf '%s\n' '#!/bin/sh' 'exit 1' | install /dev/stdin bin/pgrep
	printf '%s\n' '#!/bin/sh' 'exec borg serve' | install /dev/stdin bin/ssh
	cp "$src/src/host/borg_read.py" .
	remote() { sh "$tmp/helper" "ssh://far$tmp/repo" - - borg "$@" 3>&-; }
	borg init -e none repo
	head -c 1M /dev/zero | borg create repo::first -

	step="a job while opsdeck reads"
	remote --bypass-lock extract --stdout ::first | { head -c 1 >/dev/null && borg create repo::second settings && cat >/dev/null; }
	is "$(remote --bypass-lock list --short | xargs)" 'first second'

	step="a job while the server loads a large index"
	echo "BORG_RSH=$tmp/bin/slow" >slow.env
	{ head -n 1 "$(command -v borg)" && cat "$src/tests/tools/busy_borg_server"; } | install /dev/stdin bin/slow
	printf '%s\n' '#!/bin/sh' "exec $(command -v borg) \"\$@\"" | install -D /dev/stdin single/borg
	for path in "$PATH" "$tmp/single:$PATH"; do
		has "$(PATH=$path sh "$tmp/helper" "ssh://far$tmp/repo" "$tmp/slow.env" - borg --bypass-lock list 3>&-)" second
	done
	is "$(borg list --short repo | grep -c ^job-)" 2

	step="opsdeck while a job commits"
	rm repo/index.*
	mkdir repo/lock.exclusive
	touch repo/lock.exclusive/other@1.1-0
	refused 75 'in use' remote --bypass-lock list
	PATH=$tmp/single:$PATH refused 75 'in use' remote --bypass-lock list
	is "$(find repo -name 'index.*')" ''
}
