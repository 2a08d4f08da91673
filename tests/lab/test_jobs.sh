#!/usr/bin/env bash
# On a host that was only enrolled, cron jobs and timers are judged by their results. This takes about seven minutes,
# because cron starts a job only once a minute.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1) checks=(jobs timers cron units) sent=/var/lib/opsdeck/sent
was_sent() { on bastion grep -qs "$1" $sent; }
rows() { deck max get "$1" --csv | grep web1; }
has_row() { sweep && grep -Eq "$2" <<<"$(rows "$1")"; }
is_logged() { (($(on web1 journalctl -q -t CRON | grep -c "$2") >= $1)); }

# add_timer DIRECTORY NAME SCHEDULE COMMAND [LINE...]: an enabled timer on web1. The lines are added to its service.
add_timer()
{
	printf '%s\n' '[Timer]' "$3" AccuracySec=1ms '[Install]' WantedBy=timers.target |
		on web1 install -D -m 644 /dev/stdin "$1/$2.timer"
	printf '%s\n' '[Service]' Type=oneshot "ExecStart=$4" "${@:5}" | on web1 install -m 644 /dev/stdin "$1/$2.service"
	on web1 sh -c "mkdir -p $1/timers.target.wants && ln -s ../$2.timer $1/timers.target.wants/"
}
system=/etc/systemd/system yearly='OnCalendar=*-07-13 03:10'

lab_up
install_build
on web1 sh -es <<-'END'
	umask 022
	echo '#!/bin/sh' | install /dev/stdin /usr/local/bin/report
	echo '* * * * * luna /usr/local/bin/report sesame >/dev/null 2>&1' >/etc/cron.d/shop
	echo '0 5 * * 0 root find /tmp -name thumbs' >/etc/cron.d/thumbs
	echo '* * * * * root flock -n /run/slow tail -f /dev/null' >/etc/cron.d/slow
	# The lab masks Debian's own timers.
	stock='apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer fstrim.timer'
	systemctl -q unmask $stock
	systemctl start $stock
	systemctl start dpkg-db-backup.service
END
add_timer $system photos OnCalendar=weekly /bin/true
add_timer $system busy OnCalendar=daily '/bin/sleep infinity'
add_timer $system mirror 'OnCalendar=*:*:*' '/bin/sh -c "test ! -e /run/stuck || sleep infinity"' '[Unit]' StartLimitIntervalSec=0
on web1 systemctl start --no-block {photos,busy,mirror}.timer busy.service

for h in "${all_hosts[@]}"; do
	on "$h" sh -c 'userdel -r opsdeck-read; userdel -r opsdeck-apply; echo "max ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/max' 2>/dev/null
done
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
on bastion tee -a /etc/opsdeck/serve.yml >/dev/null <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
keep_logins
refused 0 "the enrolment" deck max host enrol --all --yes
holds "$said" 'cron is restarted with -L 15' "the plan"

say "Debian's own jobs, weekly jobs and running jobs are quiet"
until_true 90 "a run" is_logged 1 'END.*bin/report'
has_row jobs 'report.*succeeded' || fail "no success: $(rows jobs)"
for check in jobs timers cron; do
	holds "$(finding web1 $check)" '^ok' "$check on web1"
	holds "$(finding bastion $check)" '^ok' "$check on the bastion"
done
for name in busy.timer cron.d/slow; do
	holds "$(rows jobs)" "$name.*running" "the jobs"
done
lacks "$(rows backups; rows suggestions)" 'thumbs|dpkg|apt|fstrim|e2scrub' "jobs that are no backups"

say "a cron job starts to fail and a timer hangs"
on web1 sh -c 'echo "exit 3" >>/usr/local/bin/report; touch /run/stuck'
until_true 150 "two failures" is_logged 2 'exit status 3'
for word in CMD END; do
	on web1 runuser -u luna -- logger --id=7 -p cron.info -t CRON "(luna) $word (/usr/local/bin/report sesame >/dev/null 2>&1)"
done
has_row jobs 'report.*failed .exit status 3' || fail "a forged success counts: $(rows jobs)"
until_true 30 "the hanging timer" has_row jobs 'mirror.timer.*hangs'
until_true 300 "a message about the cron job" was_sent 'report (cron.d/shop): the last run failed'
until_true 300 "a message about the timer" was_sent 'mirror.timer: hangs'
lacks "$(deck max check run web1 jobs --record)" sesame "the output of the check"

say "other faults of timers and crontabs"
on web1 sh -c 'useradd -m kim; printf "@daily root true" >/etc/cron.d/cut; systemctl restart cron'
add_timer $system ldap-backup "$yearly" /bin/false
add_timer $system once "$yearly" /bin/true RemainAfterExit=yes
add_timer $system forgotten "$yearly" /bin/true
add_timer $system no-first-run OnUnitActiveSec=1h /bin/true
add_timer $system needy OnActiveSec=2 /bin/true '[Unit]' {Requires,After}=ldap-backup.service
add_timer /home/kim/.config/systemd/user feeds OnActiveSec=1 /bin/false
on web1 sh -es <<-'END'
	# The lab has no pam_systemd, which would set this.
	printf '[Service]\nEnvironment=XDG_RUNTIME_DIR=/run/user/%%i\n' | install -D -m 644 /dev/stdin /etc/systemd/system/user@.service.d/lab.conf
	systemctl daemon-reload
	loginctl enable-linger kim
	systemctl start ldap-backup.timer once.timer no-first-run.timer needy.timer once.service
END
for row in 'needy.timer.*did not start' 'feeds.timer .kim.*failed' 'once.timer.*RemainAfterExit' 'forgotten.timer.*not started' \
	'no-first-run.timer.*no next time' 'cron.d/cut.*missing newline'; do
	until_true 20 "$row" has_row jobs "$row"
done

say "an account can neither have root list a directory, nor block the check"
add_timer /root/closed hidden "$yearly" /bin/true
on web1 runuser -u luna -- sh -ec 'cd; mkdir -p .config/systemd; ln -s /root/closed .config/systemd/user'
on web1 pkill -STOP -u kim -x systemd
has_row jobs 'timers of kim.*cannot be listed' || fail "a manager that hangs: $(rows jobs)"
on web1 pkill -CONT -u kim -x systemd
holds "$(rows jobs)" 'report.*failed' "the jobs of others"
lacks "$(rows jobs)" hidden "the jobs"

say "where cron logs no results, one key proposes the fix"
on web1 sh -c 'rm /etc/systemd/system/cron.service.d/*; systemctl daemon-reload; systemctl restart cron'
until_true 20 "an unknown result" has_row jobs 'thumbs.*result unknown'
screen_open jobs max
screen_wait 'operator max' 60
type_text ':jobs /thumbs'
keys Enter
screen_wait 'result unknown'
keys p
screen_wait 'opsdeck-jobs log-cron-results on web1'
keys x
screen_wait '/usr/local/lib/opsdeck/opsdeck-jobs' 60
screen_print
screen_close
approve P-1 'web1 as myself' >/dev/null
sweep
lacks "$(rows jobs)" 'does not log' "after the fix"
