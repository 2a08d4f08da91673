#!/usr/bin/env bats
# opsdeck-jobs, with its paths moved into a directory and a fixed clock. tests/lab/test_jobs.sh has the real cron and systemd.
# shellcheck disable=SC2016

load ../tools/case.sh

# The crontabs are written now, so the clock is set far ahead, to a Monday.
monday='2080-01-08 12:00'

move_paths() { sed -E "s#(['\" ])/(etc|run|proc|var|usr|lib|bin)/#\1./\2/#g; s#chdir '/'#chdir '.'#"; }

setup()
{
	start_case
	umask 022
	root=$tmp/root logged=0
	mkdir -p "$root"/{etc/cron.d,run/systemd/inaccessible,proc/9,usr/local/lib/opsdeck,usr/sbin,var/lib/systemd/linger,bin}
	cd "$root" || return
	{
		echo 'BEGIN { *CORE::GLOBAL::time = sub () { $ENV{NOW} + (-e "stalled" ? 20 : 0) } }'
		cat "$src"/src/host/{jobs/common,without_rights,jobs/{cron_log,cron,timers,main}}.pl
	} | move_paths >jobs.pl
	cat "$src"/src/host/unprivileged/jobs/{common,command,schedule,backups,history,records}.pl |
		move_paths >usr/local/lib/opsdeck/unprivileged-jobs.pl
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

# ended TIME PID STATUS
ended()
{
	(($3 == 0)) || log "$1" "$2" "(CRON) error (grandchild #1 failed with exit status $3)"
	log "$1" "$2" '(root) END (job)'
}

# values KEY: print this field of all cron jobs in one line.
values() { report cron | grep -o " $1=[^ ]*" | cut -d = -f 2 | xargs; }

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

@test "a new time zone does not make the past overdue" {
	printf 'TZ=JST-9\0' >proc/9/environ
	echo '0 3 * * * root tidy' >etc/crontab
	log '2080-01-07 03:00' 20 '(root) CMD (tidy)'
	touch -d '2080-01-07 20:00 UTC' etc/localtime run/crond.pid
	lacks "$(report cron '2080-01-07 21:00')" missed
	has "$(report cron '2080-01-08 18:10')" missed

	step='a missed backup is still reported'
	echo '0 3 1 * * root restic backup /srv' >etc/crontab
	has "$(report cron)" missed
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
	is "$(stat -c %a var/lib/opsdeck-jobs)" 600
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
	touch usr/sbin/{one,three,five}
	step='no argument is printed'
	is "$(report cron | grep -o 'program=[^ ]*' | cut -d = -f 2 | xargs)" 'one two three four five'
	lacks "$(report cron)" sesame
}

@test "the rest of a password without quotes is not taken for a program" {
	printf '@reboot root %s\n' 'PW=open sesame /opt/x' 'PW=open a/sesame x' 'PW=open /a9/sesame x' 'export PW=open; sesame; x' \
		'echo open;sesame | x' 'env PW=open sesame x' "sh -c 'PW=open sesame x'" 'PW=open time sesame x' \
		'PW=a tidy' 'PW=a ./one' 'PW=a /usr/two' 'PW=a php ~/three' 'cd /a && four' >etc/crontab
	touch usr/sbin/{tidy,time}
	step='a blank in a password'
	is "$(values program)" 'job job job job job job job job tidy one two three four'
}

@test "backups are recognised by their program or name" {
	printf '@reboot root %s\n' 'docker exec db pg_dump a' '/root/db-backup.sh' 'rclone sync a b:' 'rsync -a /a /backup' \
		'find /var/backups -delete' 'rclone mount a: /b' 'tcpdump -c 1' 'du /srv/restic' >etc/crontab
	is "$(report cron | grep -o 'backup=[^ ]*' | cut -d = -f 2 | xargs)" 'pg_dump script rclone rsync'
}

@test "a test before a command is recognised, unless it makes the job succeed" {
	printf '@reboot root %s\n' 'test -x /a && a' '[ $(date +\%d) -le 7 ] && b' 'test -x /a || { cd / && c; }' 'cd / && d' \
		'ping nas && e $(date) && f' >etc/crontab
	is "$(report cron | grep -o 'guard=[^ ]*' | xargs)" 'guard=steady guard=date guard=varying'
}

@test "an account cannot speak for another" {
	echo 'nobody:x:1:1::/:/bin/sh' >etc/passwd
	install /dev/stdin usr/local/lib/opsdeck/opsdeck-as <<-'END'
		#!/bin/sh
		printf '%s\n' Id=a.timer Id=b.timer account=root type=daemon lingers=1 '' 'Id=b.timer (zoe) .timer'
	END
	step='forged properties'
	is "$(report user-timers)" 'type=unit account=nobody Id=a.timer'
}

@test "an account that stalls cannot clear the alarm of another" {
	touch var/lib/systemd/linger/{nobody,root}
	printf '#!/bin/sh\ntouch stalled\n' | install /dev/stdin usr/local/lib/opsdeck/opsdeck-as
	has "$(report user-timers)" 'other accounts serious=1'
}

@test "no word is taken for a program after one that is not understood" {
	printf '@reboot root %s\n' 'PW=ab{sesame /opt/x' 'python3 -mfoo --token sesame' 'php --file=/a.php sesame' 'php -f/a.php sesame' \
		'sudo -p sesame x' 'PW=a&sesame x' 'A=(a sesame) x' 'A="$(echo "a sesame b")" x' 'bash -s sesame' >etc/crontab
	touch usr/sbin/x
	is "$(values program)" 'x python3 php php sudo job job x bash'
}

@test "backups are found behind wrappers and tests" {
	printf '@reboot root %s\n' 'sleep $((1)); sudo -u pg /a-backup' 'runuser -u pg -- /b-backup' "su - pg -c 'cd / && ./c-backup'" \
		'ping -c1 nas >/dev/null 2>&1 && /d-backup' 'timeout -k 5 1h ionice -c3 /e-backup' 'wake nas && /f-backup' \
		'sudo -u backup tidy' >etc/crontab
	is "$(values program)" 'a-backup b-backup c-backup d-backup e-backup wake tidy'
	is "$(values backup | wc -w)" 6
}

@test "the exit status of another program is no success" {
	printf '@reboot root %s\n' 'a 2>&1 | logger' 'b; echo done' 'c || true' 'd &' "sh -c 'e | logger'" \
		'cd /; f "|" >/dev/null 2>&1' 'g && h;' 'if [ -x i ]; then i; fi' 'j || exit 1' \
		'test -x /usr/sbin/anacron || { cd / && run-parts --report /etc/cron.daily; }' >etc/crontab
	is "$(report cron | grep doubt= | cut -d ' ' -f 2 | cut -d = -f 2 | xargs)" 'a b c d e'
	install /dev/null usr/sbin/anacron
	has "$(report cron | grep cron.daily)" 'doubt=anacron'
}

@test "a known failure outlasts runs without a result, and a reboot" {
	echo '@daily root rsnapshot' >etc/crontab
	log 2080-01-05 20 '(root) CMD (rsnapshot)'
	ended 2080-01-05 20 2
	log 2080-01-06 21 '(root) CMD (rsnapshot)'
	log 2080-01-07 22 '(root) CMD (rsnapshot)'
	has "$(report cron '2080-01-07 23:55')" 'results=unknown 2'

	step='the journal was in memory'
	: >journal
	touch -d '2080-01-08 00:05 UTC' run/systemd/inaccessible
	log '2080-01-08 00:06' 9 '(CRON) INFO (pidfile fd = 3)'
	has "$(report cron)" 'results=unknown 2'
	lacks "$(report cron)" missed
}

@test "a start that finds the lock taken is no failure" {
	echo '@hourly root flock -n /l sync' >etc/crontab
	log '2080-01-08 09:00' 20 '(root) CMD (flock -n /l sync)'
	log '2080-01-08 10:00' 21 '(root) CMD (flock -n /l sync)'
	ended '2080-01-08 10:00' 21 1
	ended '2080-01-08 10:10' 20 0
	is "$(values results)" 0
	is "$(report cron '2080-01-08 10:30' | grep -c missed)" 0
	log '2080-01-08 11:00' 22 '(root) CMD (flock -n /l sync)'
	ended '2080-01-08 11:00' 22 1
	is "$(values results)" 1
}

@test "a log that is too long is a gap until the jobs have run again" {
	echo '@daily root tidy' >etc/crontab
	lacks "$(report cron)" gap
	log 2080-01-08 20 '(root) CMD (tidy)'
	ended 2080-01-08 20 2
	seq 100001 >>journal
	has "$(report cron)" 'log of cron serious=1'
	: >journal
	has "$(report cron)" 'log of cron serious=1'
	log 2080-01-09 21 '(root) CMD (tidy)'
	ended 2080-01-09 21 0
	lacks "$(report cron '2080-01-09 01:00')" gap
}

@test "a linked crontab is read only if no other account controls it" {
	mkdir etc/pve
	ln -s ../pve/vzdump.cron etc/cron.d/vzdump
	lacks "$(report cron)" gap
	echo '@daily root vzdump --all' >etc/pve/vzdump.cron
	is "$(values backup)" vzdump
	step='a link into an open directory'
	chmod o+w etc/pve
	is "$(values backup)" ''
	has "$(report cron)" type=gap
}

@test "the path of a program can be quoted" {
	printf '@reboot root %s\n' '"/opt/a-backup" x' "nice '/opt/my jobs/b-backup'" '"$HOME/c-backup"' '"/opt/nightly backup"' \
		'"/opt/x -p a/sesame"' '"/opt/curl https://a/sesame"' >etc/crontab
	is "$(values program)" 'a-backup job c-backup job job job'
	is "$(values backup | wc -w)" 4
}

@test "only a plain path gives a job its name" {
	printf '@reboot root %s\n' '"/opt/up key a/sesame"' 'sudo -u bin "/opt/x a/sesame"' 'PASS= "/a/sesame" x' \
		'/opt/up\ -p\ a/sesame' '/opt/a=b/run sesame' '${X:=/opt/run} sesame' '<<<a/sesame gpg' >etc/crontab
	is "$(values program)" 'job job job job job job job'
}

@test "dash does not wait for a job with &>" {
	ln -s "$(command -v dash)" bin/sh
	{
		printf '@reboot root %s\n' 'a &>/dev/null' 'b&>>log' "bash -c 'c &>log'" 'd "&>" >log 2>&1'
		echo SHELL=/bin/bash
		printf '@reboot root %s\n' 'e &>log' "sh -c 'f &>log'"
	} >etc/crontab
	is "$(report cron | grep doubt= | cut -d ' ' -f 2 | cut -d = -f 2 | xargs)" 'a job f'
	ln -sf "$(command -v bash)" bin/sh
	lacks "$(report cron)" doubt
}

@test "the jobs of anacron have results" {
	anacron_log() { log 2080-01-08 30 "Job \`$1' $2" && sed -i '$s/CRON/anacron/' journal; }
	printf '%s\n' SHELL=/bin/sh '1 5 cron.daily run-parts --report /etc/cron.daily' '@monthly 15 a tidy sesame' \
		'7 5 b sync' '# 1 5 c old' '1 5 d new' >etc/anacrontab
	is "$(values program)" ''
	install /dev/null usr/sbin/anacron
	anacron_log cron.daily started
	anacron_log cron.daily 'terminated (exit status: 1) (mailing output)'
	anacron_log a 'terminated (mailing output)'
	anacron_log b 'terminated due to signal 9'
	is "$(values program)" 'cron.daily tidy sync new'
	is "$(values results)" '1 0 137'
	anacron_log cron.daily terminated
	has "$(report cron | grep cron.daily)" 'results=0 1'
}

@test "a job that anacron does not run is overdue, with or without cron" {
	install /dev/null usr/sbin/anacron
	mkdir -p var/spool/anacron
	printf '%s\n' '1 5 a daily' '1 5 b late' '7 5 c weekly' '@monthly 5 d monthly' '1 5 e never' >etc/anacrontab
	echo 20800101 | tee var/spool/anacron/{a,b,c} >var/spool/anacron/d
	touch -d '2080-01-07 08:00 UTC' var/spool/anacron/{a,e}
	touch -d '2080-01-05 08:00 UTC' var/spool/anacron/{b,c}
	touch -d '2079-12-10 08:00 UTC' var/spool/anacron/d
	overdue() { report cron | grep missed= | cut -d ' ' -f 2 | xargs; }
	is "$(overdue)" 'program=late program=never'
	rm run/crond.pid
	is "$(overdue)" 'program=late program=never'

	step='just after a boot'
	touch -d '2080-01-08 11:00 UTC' run/systemd/inaccessible
	is "$(overdue)" ''
}

@test "crontabs and scripts may be closed to the child without rights" {
	install -d -m 700 etc/cron.daily
	install /dev/null etc/cron.daily/restic
	echo '@reboot root job' | install -m 600 /dev/stdin etc/crontab
	has "$(report cron)" 'program=restic account=root backup=restic'
	has "$(report cron)" 'program=job'
	lacks "$(report cron)" obstacle
}

@test "a child that fails makes the report fail, and leaves the history" {
	echo '@reboot root job' >etc/crontab
	report cron >/dev/null
	cp var/lib/opsdeck-jobs history
	rm usr/local/lib/opsdeck/unprivileged-jobs.pl
	has "$(report cron || true)" 'the jobs cannot be examined'
	cmp history var/lib/opsdeck-jobs
}
