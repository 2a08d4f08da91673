#!/usr/bin/env bats
# Which settings opsdeck-backup passes on, and what it refuses. Here restic and borg only print their variables; the real
# ones are in tests/lab/test_declare.sh and tests/lab/tools/backups.sh. daemon is another account.
# shellcheck disable=SC2016

load ../tools/case.sh

# in_srv COMMAND...: run it with our directory srv in the place of /srv.
in_srv() { unshare -m sh -c 'mount --bind srv /srv && . "$0/drop_root.sh" && . "$0/as_account.sh" && "$@"' "$src/src/host" "$@"; }

# open ACCOUNT REPOSITORY ENV-FILE PASSWORD-FILE PROGRAM
open() (
	in_srv as_account "$1" 60 env PATH=/srv/bin:/usr/bin:/bin sh -c "$opener" sh "$2" "$3" "$4" "$5"
)

env_file() { printf '%s\n' "$@" >srv/env; }

# passes PROGRAM WANTED LINE...
passes()
{
	program=$1 wanted=$2
	shift 2
	step=$*
	env_file "$@"
	is "$(open root /srv/repo /srv/env - "$program" 2>&1)" "$wanted"
}

setup()
{
	start_case
	if [ "$(id -u)" != 0 ] || ! unshare -m mount -t tmpfs none /srv 2>/dev/null; then
		skip "it needs root, and mounts"
	fi
	opener=$(cat "$src/src/host/is_trusted.sh" "$src/src/host/opsdeck-backup.sh")

	umask 022
	cd "$tmp"
	mkdir srv
	install -d -o daemon srv/other
	install -D /dev/stdin srv/bin/restic <<-'END'
		#!/bin/sh
		env | grep -E "^(RESTIC_PASS|AWS|LD_|RESTIC_REPOSITORY=.*:)" | sort | paste -s -d '|'
	END
	install /dev/stdin srv/bin/borg <<-'END'
		#!/bin/sh
		env | grep -E '^BORG_(PASS|RSH)' | sort | paste -s -d '|'
	END
	install -D /dev/null srv/repo/config

	echo RESTIC_PASSWORD=followed >srv/more
}

@test "only the settings of the backup program are passed on" {
	passes restic 'RESTIC_PASSWORD=a&b (c) $HOME' 'RESTIC_PASSWORD=a&b (c) $HOME'
	passes restic 'RESTIC_PASSWORD=a$HOME; b' '#!/bin/sh' "  export RESTIC_PASSWORD='a\$HOME; b' # comment"
	passes restic 'AWS_SECRET_ACCESS_KEY=k/+|RESTIC_PASSWORD=a b' 'export RESTIC_PASSWORD="a b" LD_PRELOAD=/x AWS_SECRET_ACCESS_KEY=k/+'
	passes restic 'RESTIC_PASSWORD_FILE=/root/../srv/env' '#!/bin/sh' 'RESTIC_PASSWORD=old' 'RESTIC_PASSWORD_FILE=~/../srv/env restic backup' 'RESTIC_PASSWORD=""'
	passes borg 'BORG_PASSPHRASE=a$b|BORG_RSH=ssh -i /srv/key' '[Service]' 'Environment="BORG_RSH=ssh -i /srv/key" BORG_PASSPHRASE=a$b'
	passes borg 'BORG_PASSPHRASE=a $b' 'storage:' '    # encryption_passphrase: old' '    encryption_passphrase: "a $b"'
	passes borg 'BORG_PASSCOMMAND=pass show backup/borg' "BORG_PASSCOMMAND='pass show backup/borg'"
}

@test "a passphrase that borgmatic computes is not taken literally" {
	for value in '${WORD}' '"a${WORD:-b}"' '"{credential file /srv/word}"' "'{credential systemd word}'" '!include /srv/word' '*word' '>-' \
		$'"{word}"\nconstants: {word: a}'; do
		step=$value
		env_file "encryption_passphrase: $value"
		refused 125 'computes BORG_PASSPHRASE' open root /srv/repo /srv/env - borg
	done
	passes borg 'BORG_PASSPHRASE=a{b}$c!' 'encryption_passphrase: "a{b}$c!"'
	passes restic 'RESTIC_PASSWORD=FAKE a$b#c' "export RESTIC_PASSWORD='FAKE a\$b#c'"
}

@test "a script that computes its password is not run" {
	step='a script that computes its password'
	env_file '#!/bin/sh' 'touch /srv/ran' '. /srv/more' 'RESTIC_PASSWORD=$(touch /srv/ran)' 'RESTIC_PASSWORD="a`touch /srv/ran`"'
	refused 125 'computes RESTIC_PASSWORD' open root /srv/repo /srv/env - restic
	[ ! -e srv/ran ] || fail "the script ran"

	step='the password file comes first'
	is "$(open root /srv/repo /srv/more /srv/env restic)" RESTIC_PASSWORD_FILE=/srv/env
}

@test "the declared location wins over that of the env file" {
	step='the declared location'
	env_file RESTIC_REPOSITORY=rest:https://me:se/cr@et@box/b
	is "$(open root rest:https://box/b /srv/env /srv/more restic | cut -d "|" -f 2)" "$(cat srv/env)"
	is "$(open root rest:https://box/c /srv/env /srv/more restic | cut -d "|" -f 2)" RESTIC_REPOSITORY=rest:https://box/c

	step='no password'
	refused 125 '/srv/env has no password' open root /srv/repo /srv/env - restic
	refused 125 'no password is declared' open root /srv/repo - - restic
}

@test "a file that only root can read is not opened for another account" {
	chmod 600 srv/more
	refused 125 'daemon cannot read /srv/more' open daemon /srv/repo /srv/more - restic
}

@test "nothing is used that another account can change" {
	env_file RESTIC_REPOSITORY=rest:https://me:se/cr@et@box/b
	step='an env file that another account can change'
	install -o daemon srv/env srv/owned
	install -g daemon -m 664 srv/env srv/group
	install -m 646 srv/env srv/world
	install srv/env srv/other/env
	for file in /srv/owned /srv/group /srv/world /srv/other/env /srv/none/../other/env; do
		refused 125 'another account can change' open root /srv/repo $file - restic
		refused 125 'another account can change' open root /srv/repo - $file restic
	done
	open daemon /srv/repo /srv/group - borg >/dev/null || fail "a group with one member was refused"

	step="a link that leads through another account's directory"
	ln -s /srv/env srv/other/link
	ln -s other/link srv/link
	refused 125 'can change /srv/other;' open root /srv/repo /srv/link - restic

	step='a command that another account can change'
	for command in /srv/other/x 'python3 /srv/owned' 'ssh -F/srv/other/none' 'ssh -oProxyCommand=/tmp/x' 'env PATH=/bin:/tmp x'; do
		for name in BORG_RSH BORG_PASSCOMMAND; do
			env_file "$name=$command"
			refused 125 "$name is not safe" open root /srv/repo /srv/env - borg
		done
	done
}

@test "a path that contains a separator is checked whole" {
	for directory in /srv/a=b /srv/a:b /srv/a,b '/srv/a b'; do
		install -d -o daemon ".$directory"
		for command in "$directory/pw" "env PATH=/bin:$directory:/sbin pw"; do
			env_file "RESTIC_PASSWORD_COMMAND=$command"
			refused 125 "can change $directory;" open root /srv/repo /srv/env - restic
		done
	done
	install -d -o daemon srv/theirs
	for command in 'sh /proc/self/root/srv/theirs/pw' 'env -C /srv sh theirs/pw'; do
		env_file "RESTIC_PASSWORD_COMMAND=$command"
		refused 125 'can change' open root /srv/repo /srv/env - restic
	done
	env_file 'BORG_RSH=ssh -oProxyCommand=/srv/%h/x'
	refused 125 'a path with %' open root /srv/repo /srv/env - borg
	passes borg 'BORG_PASSCOMMAND=ssh -F /dev/null -p 2 box' 'BORG_PASSCOMMAND=ssh -F /dev/null -p 2 box'
}

@test "a command that hides a path is refused" {
	for command in 'sh -c ~daemon/x' 'sh /srv/ot"h"er/x' 'sh ../x' 'sh -c $X'; do
		env_file "BORG_RSH=$command"
		refused 125 'special characters' open root /srv/repo /srv/env - borg
	done
}

@test "another account's borg repository is refused" {
	touch srv/other/config
	refused 125 'the repository is not safe' open root /srv/other - - borg
	refused 125 'the repository is not safe' open root file:///srv/other - - borg
	refused 125 'absolute path' open root ../../srv/other - - borg
	cp -a srv/repo srv/other
	refused 125 'the repository is not safe' open root /srv/other/repo - - borg
}

@test "a home directory that another account can change is refused" {
	refused 125 'the home directory is not safe' in_srv env HOME=/srv/other PATH=/srv/bin:/usr/bin:/bin sh -c "$opener" sh /srv/repo - - borg
}

@test "a host that is an option of ssh is refused" {
	for name in sftp:-Fx:/a sftp:me@-Fx:/a sftp://-Fx/a; do
		refused 125 'must not begin with -' open root $name - /srv/more restic
	done
}

@test "errors do not quote a secret" {
	cat >srv/bin/borg <<-'END'
		#!/bin/sh
		echo 'Fatal: parse "http://me:hunter/2@box/": invalid port ":hunter" after host' >&2
		echo 'Is there a repository at rest:http://me:hunter/2@box/?' >&2
		echo "BORG_PASSCOMMAND failed: Command '['openssl', '-k', 'hunter']' returned non-zero exit status 1." >&2
		exit 2
	END
	refused 2 'BORG_PASSCOMMAND failed' open root /srv/repo - - borg
	lacks "$said" hunter
}

@test "a program that another account can change is refused" {
	chown daemon srv/bin/restic
	refused 125 'restic is not safe' open root /srv/repo - - restic
}

@test "a remote snapshot is listed with a cache if there is room" {
	list() (
		printf '%s\n' '#!/bin/sh' "echo disk 0 0 $2" | install /dev/stdin srv/bin/df
		in_srv as_account root 60 env TMPDIR=/srv PATH=/srv/bin:/usr/bin:/bin \
			sh -c "$(cat "$src/src/host/backup_cache.sh"); $opener" sh "$1" /srv/more - restic ls
	)
	printf '%s\n' '#!/bin/sh' 'echo "$1"' >srv/bin/restic
	is "$(list b2:bucket 9000000)" --cache-dir
	is "$(list b2:bucket 1000)" --no-cache
	is "$(list /srv/repo 9000000)" --no-cache
}

@test "borg gets no user namespace with a group that is not its account's" {
	printf '%s\n' '#!/bin/sh' 'cat /proc/self/uid_map' >srv/bin/borg
	is "$(open daemon:adm /srv/repo - - borg)" "$(cat /proc/self/uid_map)"
}

@test "the ID of a repository cannot lead out of the cache" {
	printf '%s\n' '#!/bin/sh' 'echo disk 0 0 9000000' | install /dev/stdin srv/bin/df
	printf '%s\n' '#!/bin/sh' 'touch "$2/../../planted"' >srv/bin/restic
	in_srv as_account root 60 env TMPDIR=/srv PATH=/srv/bin:/usr/bin:/bin \
		sh -c "$(cat "$src/src/host/backup_cache.sh"); $opener" sh b2:bucket /srv/more - restic ls
	has "$(find srv -name planted)" /restic/planted
}
