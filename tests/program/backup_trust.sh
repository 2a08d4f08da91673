#!/bin/sh
# Whose text opsdeck-backup takes for a job, and under which account. The jobs are in private mounts; daemon is a third account.
# shellcheck disable=SC2015,SC2016,SC2154
set -eu
if [ -z "${PRIVATE_MOUNTS-}" ]; then
	[ "$(id -u)" = 0 ] && unshare -m mount -t tmpfs none /srv 2>/dev/null || { echo "it takes root, and mounts" && exit 77; }
	PRIVATE_MOUNTS=yes exec unshare -m "$0"
fi
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

umask 022
for folder in /srv /var/spool; do mount -t tmpfs -o mode=755 none $folder; done
# A copy, because a machine without cron or systemd has no folders to mount on.
cp -a /etc /var/spool/etc
mount --bind /var/spool/etc /etc
rm -rf /var/spool/etc/cron.d /var/spool/etc/systemd/system
mkdir -p /var/spool/cron/crontabs /etc/cron.d /etc/systemd/system
install -d -o daemon /srv/third

opener() { sh -c ". '$src/src/host/opsdeck-backup.sh'; $1" 2>&1; }
# finds LINE WANTED: with this line in a table of root's, the account, repository and password of each job.
finds()
{
	echo "0 0 * * * $1" >/etc/cron.d/job
	is "$(opener 'backup_jobs restic' | cut -f 1,3,5- | grep /srv/ | sed 's/.RESTIC_REPOSITORY=[^[:space:]]*//; s/RESTIC_PASSWORD=//' | xargs)" "$2"
}
script() { printf '#!/bin/sh\n%s\n' "$3" | install -o "$1" /dev/stdin "$2"; }

script root /srv/job 'RESTIC_PASSWORD=one restic -r /srv/a backup'
script daemon /srv/third/job 'RESTIC_PASSWORD=two restic -r /srv/b backup'
echo RESTIC_PASSWORD=secret | install -m 600 /dev/stdin /srv/env

step="root's own script"
for job in /srv/job 'flock -n /run/x nice -n 19 ionice -c 3 timeout 2h /srv/job' 'A=b bash -e /srv/job' "sh -c 'cd / && /srv/job'"; do
	finds "root $job" 'root /srv/a one'
done

step='a file that the job does not run'
echo 'restic -r /srv/a backup' >/srv/log
finds 'root tar -c /home 2>&1 | tee /srv/log' ''
finds 'root grep "from .*" /srv/log; grep sh /srv/log; cp . /srv/log' ''
chmod +x /srv/log
finds 'root cp /srv/third/x.sh /srv/job; nice cp /srv/job /srv/log; tar -c "/srv/job"; sudo -E cp /srv/job /' ''

step='a script of another account'
finds 'root . /srv/env; /srv/third/job; restic -r /srv/a backup' 'root /srv/a secret daemon /srv/b two'
finds 'bin /srv/third/job; restic -r /srv/a backup' 'bin /srv/a'

step='a script that all can write'
chmod 777 /srv/third/job
finds 'root /srv/third/job' '- /srv/b two'

step='a script that a group can write'
install -m 775 /srv/job /srv/shared
finds 'root /srv/shared' '- /srv/a one'

step='a link that leads through a folder of another account'
ln -s /srv/job /srv/third/link
ln -s third/link /srv/link
finds 'root /srv/link' '- /srv/a one'

step='a command for another account'
finds 'root . /srv/env; su - daemon -c /srv/job; sudo -iu bin restic -r /srv/b backup' 'daemon /srv/a one bin /srv/b'
finds 'root R=/srv/a; sudo --login -g bin --user daemon restic -r $R backup' 'daemon /srv/a'
finds "root RESTIC_PASSWORD=secret sh -c 'sudo -u daemon dump | restic -r /srv/a backup'" 'root /srv/a secret'
finds 'root RESTIC_PASSWORD=secret sudo -u daemon restic -r /srv/a backup' 'daemon /srv/a'
script root /srv/input "$(printf '%s\n' 'su daemon <<END' /srv/job END 'su daemon -c "' 'echo \"' /srv/job '"' 'restic -r /srv/b backup')"
finds 'root /srv/input' 'root /srv/b'

step="root's settings in another account's job"
finds 'daemon . /srv/env; restic -r /srv/a backup' 'daemon /srv/a'
printf '%s\n' '#!/bin/sh' 'EnvironmentFile=/srv/env' 'restic -r /srv/a backup' | install -o daemon /dev/stdin /srv/third/unit
finds 'daemon /srv/third/unit' 'daemon /srv/a'
printf '%s\n' User=daemon EnvironmentFile=/srv/env 'ExecStart=restic -r /srv/a backup' >/etc/systemd/system/job.service
finds 'root true' 'daemon /srv/a secret'
rm /etc/systemd/system/job.service

step="root's job comes first"
printf '0 0 * * * RESTIC_PASSWORD=two restic -r %s backup\n' /srv/b /srv/a | install -o daemon /dev/stdin /var/spool/cron/crontabs/daemon
finds 'root restic -r /srv/a backup' 'root /srv/a daemon /srv/b two'

step='how often a job runs'
rm /var/spool/cron/crontabs/daemon
printf '%s root restic -r /srv/%s backup\n' '0 3 * * 0' a '0 3 * * *' a '0 3 * * sun' b @monthly c '0 3 * * 1-5' d >/etc/cron.d/job
mkdir /etc/systemd/system/timers.target.wants
for timer in 'e *-*-* 03:00' 'f Sun *-*-* 03:00' 'g *-*-01 03:00' 'h daily' 'i Mon..Fri 03:00'; do
	echo "ExecStart=restic -r /srv/${timer%% *} backup" >"/etc/systemd/system/${timer%% *}.service"
	echo "OnCalendar=${timer#* }" >"/etc/systemd/system/timers.target.wants/${timer%% *}.timer"
done
is "$(opener 'backup_jobs restic' | grep /srv/ | cut -f 4 | xargs)" '1 7 31 3 1 7 31 1 3'

step='the account of a job'
is "$(opener 'run_job daemon "" 10 id -un')" daemon

step='a program of another account'
has "$(opener 'run_job root "RESTIC_PASSWORD_COMMAND=python3 /srv/third/job" 10 true')" 'others can change'
for command in 'ssh -F/srv/third/none' 'sh srv/third/job' 'sh -c ~daemon/job'; do
	has "$(opener "run_job root 'BORG_RSH=$command' 10 true")" 'others can change'
done
is "$(opener 'run_job root "BORG_RSH=ssh -i /srv/none" 10 echo opened')" opened
is "$(opener 'run_job root "RESTIC_PASSWORD_COMMAND=cat /srv/third/job" 10 echo opened')" opened
