#!/usr/bin/env bats
# What the enrolment suggests for the words of a cron line. tests/lab/test_declare.sh has real tables and units.
# shellcheck disable=SC2016

load ../tools/case.sh
load "$src/src/host/backup_jobs.sh"

# suggests PROGRAM TABLE WANTED [OWNER]
suggests()
{
	step=$2
	is "$(printf '%s\n' "$2" | awk -v file=/table -v owner="${4-root}" "$print_cron_jobs" |
		awk -F '\t' -v program="$1" "$print_suggestions" | cut -d ' ' -f 3-)" "$3"
}

setup()
{
	start_case
}

@test "the repository, account and password file are found" {
	suggests restic '0 3 * * * luna restic -r /a -p /pw backup /etc' 'name=/a user=luna password_file=/pw' ''
	suggests restic '@daily mkdir -p /x; nice -n 19 /usr/bin/restic --repo="/a" backup && cp -r /b /c' 'name=/a user=root'
	suggests restic '@daily . /etc/env && restic backup' 'user=root env_file=/etc/env'
	suggests restic "$(printf '%s\n' RESTIC_REPOSITORY=b2:a RESTIC_PASSWORD=x '@daily restic backup')" 'name=b2:a user=root env_file=/table'
	suggests borg '@daily borg create -p "ssh://u@box:23/./b::{now}" /etc' 'name=ssh://u@box:23/./b user=root'
	suggests borg '@daily /usr/bin/borgmatic' 'user=root env_file=/etc/borgmatic/config.yaml'
	suggests restic '@daily flock -n /run/lock/b /root/backup.sh >/root/log 2>&1' 'user=root env_file=/root/backup.sh'
	suggests restic '@daily /root/borg-backup.sh' ''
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
