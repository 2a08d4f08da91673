#!/usr/bin/env bats
# opsdeck-jobs, with its paths moved into a directory and a fixed clock. tests/lab/test_jobs.sh has the real cron and systemd.
# shellcheck disable=SC2016

load ../tools/case.sh

# The crontabs are written now, so the clock is set far ahead, to a Monday.
monday='2080-01-08 12:00'

setup()
{
	start_case
	root=$tmp/root logged=0
	mkdir -p "$root"/{etc/cron.d,run/systemd/inaccessible,proc/9,usr/local/lib/opsdeck,bin}
	cd "$root" || return
	{
		echo 'BEGIN { *CORE::GLOBAL::time = sub () { $ENV{NOW} } }'
		cat "$src"/src/host/jobs/{common,schedule,cron_log,cron,timers,main}.pl
	} | sed -E "s#(['\" ])/(etc|run|proc|var|usr|lib)/#\1./\2/#g" >jobs.pl
	install /dev/stdin bin/journalctl <<-'END'
		#!/bin/sh
		case $* in *_UID=0*) tac journal ;; *) tac forged journal ;; esac
	END
	touch forged
	echo 9 >run/crond.pid
	echo cron >proc/9/comm
	printf 'TZ=UTC\0' >proc/9/environ
	set_level 15
	log '2079-12-20' 9 '(CRON) INFO (pidfile fd = 3)'
}

set_level() { printf '%s\0' cron -f -L "$1" >proc/9/cmdline; }

# log TIME PID TEXT
log() { printf '%s.%06d host CRON[%s]: %s\n' "$(date -ud "$1" +%s)" $((++logged)) "$2" "$3" >>journal; }

# report ACTION [TIME]: print one line for each record.
report() { NOW=$(date -ud "${2:-$monday}" +%s) PATH=$root/bin:$PATH perl jobs.pl "$1" 2>&1 | awk -v RS= '{ $1 = $1; print }'; }

@test "a job is overdue only by its own schedule" {
	printf '%s\n' '0 18 * * mon-fri root weekdays' '0 18 * * * root daily' '0 18 5 * 7 root either' '0 18 5 * * root monthly' \
		'0 0 30 feb * root never' '@yearly root unseen' '@reboot root boot' >etc/crontab
	for job in weekdays daily either monthly; do
		log '2080-01-05 18:00' 20 "(root) CMD ($job)"
	done
	is "$(report cron | grep missed= | cut -d ' ' -f 2 | xargs)" 'program=daily program=either program=unseen'
	has "$(report cron | grep program=never)" 'matches no date'

	step='after a downtime'
	echo '@daily root rsnapshot' >>etc/crontab
	touch -d '2080-01-08 06:00 UTC' run/systemd/inaccessible
	is "$(report cron | grep missed= | cut -d ' ' -f 2)" program=rsnapshot
}

@test "the schedule is in local time, also when the clocks go back" {
	printf 'TZ=CET-1CEST,M3.5.0,M10.5.0/3\0' >proc/9/environ
	echo '30 2 * * * root tidy' >etc/crontab
	log '2080-10-27 00:30' 20 '(root) CMD (tidy)'
	lacks "$(report cron '2080-10-27 12:00')" missed
	has "$(report cron '2080-10-28 01:40')" missed
}

@test "results are joined with their jobs, and outlast the journal" {
	set_level 5
	printf '%s\n' '@daily root tidy ü $(date +\%F)%input' >etc/crontab
	log 2080-01-07 20 '(root) CMD (tidy \303\274 $(date +%F))'
	log 2080-01-08 22 '(root) CMD (tidy \303\274 $(date +%F))'
	log 2080-01-08 21 '(CRON) error (grandchild #22 failed with exit status 3)'
	echo "$(date -ud '2080-01-08 01:00' +%s).0 host CRON[30]: (root) CMD (tidy ü \$(date +%F))" >forged
	has "$(report cron)" 'results=3 0'
	: >journal
	has "$(report cron)" 'results=3 0'
	step='only root can read the history'
	is "$(stat -c %a run/opsdeck-jobs)" 600
}

@test "without a log of failures, no run counts as a success" {
	set_level 1
	echo '@daily root tidy' >etc/crontab
	log 2080-01-08 20 '(root) CMD (tidy)'
	has "$(report cron)" results=unknown
}

@test "only the name of a program is printed" {
	printf '@reboot root %s\n' 'A="x sesame y" one sesame' 'A=x\ sesame nice -n 5 /opt/two' 'A=$(echo sesame x) flock -n /l three' \
		'cd /sesame && four' 'A=x/sesame five' >etc/crontab
	step='no argument is printed'
	is "$(report cron | grep -o 'program=[^ ]*' | cut -d = -f 2 | xargs)" 'one two three four five'
	lacks "$(report cron)" sesame
}

@test "backups are recognised by their program or name" {
	printf '@reboot root %s\n' 'docker exec db pg_dump a' '/root/db-backup.sh' 'rclone sync a b:' 'rsync -a /a /backup' \
		'find /var/backups -delete' 'rclone mount a: /b' 'tcpdump -c 1' 'du /srv/restic' >etc/crontab
	is "$(report cron | grep -o 'backup=[^ ]*' | cut -d = -f 2 | xargs)" 'pg_dump script rclone rsync'
}

@test "a test before a command is recognised, unless it makes the job succeed" {
	printf '@reboot root %s\n' 'test -x /a && a' '[ $(date +\%d) -le 7 ] && b' 'test -x /a || { cd / && c; }' 'cd / && d' >etc/crontab
	is "$(report cron | grep -o 'guard=[^ ]*' | xargs)" 'guard=steady guard=varying'
}

@test "an account cannot speak for another" {
	echo 'nobody:x:1:1::/:/bin/sh' >etc/passwd
	install /dev/stdin usr/local/lib/opsdeck/opsdeck-as <<-'END'
		#!/bin/sh
		printf '%s\n' Id=a.timer Id=b.timer account=root type=daemon lingers=1
	END
	step='forged properties'
	is "$(report user-timers)" 'type=unit account=nobody Id=a.timer'
}
