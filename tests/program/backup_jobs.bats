#!/usr/bin/env bats
# What the enrolment suggests for a cron line and the files that it names. tests/lab/test_declare.sh has real tables and units.
# shellcheck disable=SC2016

load ../tools/case.sh

# The files of the host are below $tmp/host. Those in /home stand for what another account can change.
survey()
{
	cat "$src"/src/host/backup_{jobs,suggest}.sh | sed -E 's#(head -c [0-9]+|-[fxd]) "\$(2|wanted)"#\1 "$root$\2"#g
		s#for path in "\$wanted"/.*#for path in $(cd "$root$wanted" \&\& ls | grep ml$ | sed "s,^,$wanted/,"); do#'
	cat <<-'END'
		is_trusted() { [ "${1#/home/}" = "$1" ]; }
		list_jobs() { printf '%s\n' "$table" | awk -v file="$table_file" -v owner="$owner" "$print_cron_jobs"; }
		find_repositories "$1"
	END
}

# suggests PROGRAM TABLE WANTED [OWNER]: several suggestions are joined with |.
suggests()
{
	local owner=${4-root} table_file=/table
	step=$2
	[[ $owner = root || -z $owner ]] || table_file=/var/spool/cron/crontabs/$owner
	export owner table_file
	is "$(root=$tmp/host table=$2 sh -c "$(survey)" sh "$1" 2>&1 | cut -d ' ' -f 2- | paste -sd '|')" "$3"
}

# file PATH LINE...
file() { printf '%s\n' "${@:2}" | install -Dm 600 /dev/stdin "$tmp/host$1"; }

# script_suggests PROGRAM WANTED LINE...
script_suggests()
{
	file /root/job '#!/bin/sh' "${@:3}"
	suggests "$1" "@daily /root/job # ${*:3}" "$2"
}

# borgmatic_suggests WANTED LINE...
borgmatic_suggests()
{
	file /etc/borgmatic/config.yaml "${@:2}"
	suggests borg "@daily /usr/bin/borgmatic --verbosity -1 # ${*:2}" "${1//FILE//etc/borgmatic/config.yaml}"
}

setup()
{
	start_case
}

@test "the repository, account and password file are found" {
	suggests restic '0 3 * * * luna restic -r /a -p /pw backup /etc' 'name=/a user=luna password_file=/pw' ''
	suggests restic '@daily mkdir -p /x; nice -n 19 /usr/bin/restic --repo="/a" backup && cp -r /b /c' 'name=/a user=root'
	suggests restic '@daily . /home/luna/env && restic backup' 'user=luna env_file=/home/luna/env' luna
	suggests restic "$(printf '%s\n' RESTIC_REPOSITORY=b2:a RESTIC_PASSWORD=x '@daily restic backup')" 'name=b2:a user=root env_file=/table'
	suggests borg '@daily borg create -p "ssh://u@box:23/./b::{now}" /etc' 'name=ssh://u@box:23/./b user=root'
	suggests restic '@daily flock -n /run/lock/b /home/luna/backup.sh >/root/log 2>&1' 'user=luna env_file=/home/luna/backup.sh' luna
	suggests restic '@daily /home/max/borg-backup.sh' ''
	suggests restic '# @daily restic -r /a backup' ''
}

@test "the schedule gives the age of a backup" {
	suggests restic '0 3 * * sun restic -r /a backup /' 'name=/a user=root hours=170'
	suggests restic '0 3 * * 1-5 restic -r /a backup /' 'name=/a user=root hours=74'
	suggests restic '0 3 1 * * restic -r /a backup /' 'name=/a user=root hours=746'
	for days in '* * mon-sun' '* * */1' '* * 0,1,2,3,4,5,6' '1-31/2 * *'; do
		suggests restic "0 3 $days restic -r /a backup /" 'name=/a user=root'
	done
	suggests restic '@weekly restic -r /a prune' 'name=/a user=root'
}

@test "words that are not literal, or may have a secret, are left out" {
	suggests restic '@daily restic -r $R -p ~/pw backup' 'user=root'
	suggests restic '@daily restic -r "/my backups" backup' 'user=root'
	suggests restic '@daily restic -r rest:https://me:secret@box/b backup' 'user=root'
	suggests restic '@daily RESTIC_REPOSITORY=rest:https://me:secret&@box/b restic backup' 'user=root'
	suggests restic '@daily restic -r rclone::sftp,pass=secret:b backup' 'user=root'
}

@test "files with text of other accounts are not suggested" {
	suggests restic '@daily tar -cf /srv/backup.tar /home 2>&1 | tee /root/backup.log' ''
	suggests restic '@daily cp . /srv/backup' ''
}

@test "a job cannot claim another account" {
	suggests restic '@daily sudo -u luna restic -r /a backup' 'name=/a'
	suggests restic '@daily root user=root sudo restic -r /a backup' 'name=/a user=eve' eve
}

@test "a script or env file that states its repository and password is enough" {
	script_suggests restic 'name=/srv/a user=root env_file=/root/job' 'export RESTIC_REPOSITORY=/srv/a RESTIC_PASSWORD="fake; word"' \
		'echo starting restic' 'docker compose stop' 'restic backup /etc' 'restic forget --prune'
	script_suggests restic 'name=/srv/a user=root password_file=/pw' 'BASE=/srv' 'REPO="${BASE}/a" # here' 'export RESTIC_PASSWORD_FILE="/pw"' \
		"restic \\" '  -r "$REPO" backup /etc'
	script_suggests restic 'name=/a user=root password_file=/pw' 'export RESTIC_PASSWORD="$(cat /pw)"' 'R=/usr/bin/restic' 'if ! $R -r /a backup; then exit; fi'
	script_suggests restic 'name=/a user=root password_file=/pw|name=sftp:nas:/b user=root password_file=/pw2' \
		'restic -r /a unlock' 'restic -r /a -p /pw backup /etc' 'restic --repo=sftp:nas:/b -p /pw2 backup /etc'
	script_suggests borg 'name=/a user=root env_file=/root/job' 'REPO=/a' "export BORG_PASSPHRASE='fa\$ke'" "borg create \"\$REPO\"::'{now}' /etc" 'borg prune $REPO'
	script_suggests borg 'name=/a user=root env_file=/root/job' 'export BORG_REPO=/a' 'borg create "::{now}" /etc'

	file /etc/restic.env RESTIC_REPOSITORY=b2:photos:nas B2_ACCOUNT_KEY=fake 'RESTIC_PASSWORD=fake word'
	script_suggests restic 'name=b2:photos:nas user=root env_file=/etc/restic.env' 'set -a; . /etc/restic.env' 'restic backup /etc'
	suggests restic '@daily root . /etc/restic.env; /root/job' 'name=b2:photos:nas user=root env_file=/etc/restic.env' ''
	suggests restic '@daily backup . /etc/restic.env; restic backup' 'name=b2:photos:nas user=backup env_file=/etc/restic.env' ''
	file /root/all.sh '#!/bin/sh' /root/job
	suggests restic '@weekly /root/all.sh' 'name=b2:photos:nas user=root env_file=/etc/restic.env hours=170'
}

@test "what a script computes or chooses is not guessed" {
	for choice in 'REPO=/srv/$(hostname)' 'REPO=$1' 'if on_site; then REPO=/a; else REPO=/b; fi' 'REPO=/a; for REPO in /b /c; do true; done' \
		'REPO=/a; REPO+=/b' 'REPO=/a; read -r REPO' 'REPO=${REPO:-/a}' 'REPO="/my disk"' 'case $1 in a) REPO=/a ;; b) REPO=/b ;; esac'; do
		script_suggests restic 'user=root password_file=/pw' "$choice" 'restic -r "$REPO" -p /pw backup'
	done
	for password in 'RESTIC_PASSWORD=$(pass backup)' 'RESTIC_PASSWORD=$WORD' 'RESTIC_PASSWORD=a; RESTIC_PASSWORD=b' '. $HOME/env' ''; do
		script_suggests restic 'name=/a user=root' "$password" 'restic -r /a backup'
	done
	script_suggests borg 'name=/a user=root' '. $HOME/env' 'borg create /a::x /etc'
	script_suggests restic 'name=/a password_file=/pw' "ssh nas 'cd /; restic -r /a -p /pw backup .'"
	script_suggests restic 'user=root' 'R=$(which restic)' '$R backup'
	file /etc/env 'RESTIC_REPOSITORY=/my disk' RESTIC_PASSWORD=fake
	script_suggests restic 'user=root env_file=/etc/env' '. /etc/env' 'restic backup'
}

@test "no secret in a file is suggested" {
	for url in rest:https://me:fake@nas/a "'rest:https://me:fake word@nas/a'" 'rest:https://me:fake; word@nas/a' '/srv/$RESTIC_PASSWORD'; do
		script_suggests restic 'user=root env_file=/root/job' RESTIC_PASSWORD=fake "RESTIC_REPOSITORY=$url" 'restic backup'
	done
	script_suggests restic 'name=/a user=root env_file=/root/job' 'RESTIC_PASSWORD="a; restic -r /fake b"' 'restic -r /a backup'
}

@test "a file that another account can change is not read, nor one that it has chosen" {
	file /home/max/backup.sh '#!/bin/sh' 'restic -r /forged -p /pw backup'
	suggests restic '@daily /home/max/backup.sh' 'user=root untrusted=/home/max/backup.sh'
	script_suggests restic 'name=/a user=root untrusted=/home/max/backup.sh' '. /home/max/backup.sh' 'restic -r /a backup'
	file /home/max/b.yaml 'repositories: [/forged]'
	suggests borg '@daily borgmatic -c /home/max/b.yaml' 'user=root untrusted=/home/max/b.yaml'
	file /root/env RESTIC_REPOSITORY=/forged RESTIC_PASSWORD=fake
	suggests restic '@daily . /root/env; restic backup' 'user=eve env_file=/root/env' eve
	file /root/backup.log 'restic -r /forged -p /pw backup'
	suggests restic '@daily mail -s "done; /root/backup.log has it" root' ''
}

@test "borgmatic's files state its repositories" {
	borgmatic_suggests 'name=/a user=root env_file=FILE|name=ssh://u@box:23/./b user=root env_file=FILE' \
		'repositories:' '    - path: /a # local' '      label: usb' '    # - path: /old' '    - label: box' '      path: "ssh://u@box:23/./b"' \
		'source_directories:' '    - /home' 'encryption_passphrase: "fake # word"'
	borgmatic_suggests 'name=/a user=root env_file=FILE|name=u@box:b user=root env_file=FILE' \
		'location:' '  repositories:' '  - /a' "  - 'u@box:b'" '  source_directories:' '  - /home' 'storage:' '  encryption_passcommand: cat /pw'
	borgmatic_suggests 'name=/a user=root env_file=FILE|name=/b user=root env_file=FILE' 'repositories: [/a, "/b"]'
	borgmatic_suggests 'name=/a user=root env_file=FILE password_file=/pw' 'repositories: [/a]' 'encryption_passphrase: "{credential file /pw}"'
	for name in '/srv/{hostname}' '${REPO}' '*repo' a.borg; do
		borgmatic_suggests 'user=root env_file=FILE' 'repositories:' "  - path: $name" 'encryption_passphrase: fake'
	done
	for line in 'encryption_passphrase: ${WORD}' '<<: !include /etc/common.yaml'; do
		borgmatic_suggests 'name=/a user=root' 'repositories: [/a]' "$line"
	done
	file /etc/borgmatic.d/b.yml 'repositories: [/b]'
	suggests borg '@daily borgmatic' 'name=/a user=root|name=/b user=root env_file=/etc/borgmatic.d/b.yml'
	suggests borg '@daily borgmatic -c /etc/borgmatic.d/b.yml create' 'name=/b user=root env_file=/etc/borgmatic.d/b.yml'
}

@test "a program that no job uses is not suggested" {
	suggests borg '@daily /usr/bin/borgmatic' ''
	suggests restic '@daily rsync -a /srv/restic nas:' ''
	file /root/backup.sh '#!/bin/sh' '# restic was too slow' 'tar -cf /srv/backup.tar --exclude /srv/restic /srv'
	suggests restic '@daily /root/backup.sh' ''
	script_suggests borg '' 'restic -r /a -p /pw backup'
}
