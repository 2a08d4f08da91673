#!/usr/bin/env bash
# Backup repositories are opened only as an operator has declared them. luna, an ordinary account, tries to get more.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1)
checks=(restic backup-test backup-presence coverage)

lab_up
install_build
on bastion rm /usr/bin/restic
on web1 sh -es <<-'END'
	umask 022
	echo secret-word | install -m 600 /dev/stdin /root/pw
	restic -q -r /srv/cron -p /root/pw init
	for days in 26 19 12 5; do
		restic -q -r /srv/cron -p /root/pw backup /etc/hostname --time "$(date -d "$days days ago" '+%F %T')"
	done
	for copy in unit script; do cp -a /srv/cron /srv/$copy; done

	echo '0 3 * * 0 root restic -r /srv/cron -p /root/pw backup /etc/hostname' >/etc/cron.d/save

	chown -R backup: /srv/unit
	echo RESTIC_PASSWORD=secret-word | install -m 640 -g backup /dev/stdin /etc/save-unit.env
	printf '%s\n' '[Service]' User=backup EnvironmentFile=/etc/save-%i.env 'ExecStart=/usr/bin/restic -r /srv/%i backup /etc/hostname' \
		>/etc/systemd/system/save@.service
	printf '%s\n' '[Timer]' OnCalendar=weekly >/etc/systemd/system/save@.timer
	systemctl start save@unit.timer

	printf '%s\n' '#!/bin/sh' 'touch /run/opened' 'cat /root/pw' | install /dev/stdin /root/print-password
	printf '%s\n' '#!/bin/sh' 'touch /run/sourced' 'export RESTIC_PASSWORD_COMMAND=/root/print-password' \
		'restic -r /srv/script backup /etc/hostname' | install /dev/stdin /root/backup.sh
	echo '@reboot /root/backup.sh' | crontab -

	# With a lease, luna learns when her script is opened, and can hold the reader still to take its descriptors.
	echo 'RESTIC_PASSWORD_COMMAND="touch /tmp/luna-ran" restic -r /srv/cron backup' | install -o luna /dev/stdin /home/luna/backup.sh
	printf '%s\n' '@reboot /home/luna/backup.sh' '@reboot restic -r /srv/cron -p /home/luna/pw backup' | crontab -u luna -
	systemd-run -q --uid luna perl -e 'sub mark { open my $m, ">", "/tmp/luna-" . shift } $SIG{IO} = sub { mark "opened"; exit };
		open F, "+<", "/home/luna/backup.sh" and fcntl F, 1024, 1 or die; mark "ready"; sleep'
	systemctl stop cron
END
until_true 10 "luna's lease" on web1 test -e /tmp/luna-ready
traces() { on web1 sh -c 'ls /run/opened /run/sourced /tmp/luna-opened /tmp/luna-ran 2>/dev/null | xargs'; }

give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
keep_logins

say "--yes declares nothing, even on a terminal"
on bastion sh -c 'echo "item restic_repos /srv/forged" >>/usr/local/share/opsdeck/checks/restic/detect.sh' # as a hostile host
enrol_start --all --yes
screen_wait '^ended with|^  Repository' 600
lacks "$(screen_print)" '^  Repository' "a question despite --yes"
enrol_end
same "$(traces)" '' "what was opened or run"
lacks "$(as max cat fleet.yml)" _repos "fleet.yml after --yes"
holds "$said" 'web1: restic: no repository is declared' "the report"
holds "$(deck max get suggestions)" 'restic.*/etc/(cron.d|systemd/system)/save' "the suggestions"

say "an entry of an older version, which names no file, is completed"
# shellcheck disable=SC2016 # for sed
as max sed -i -e '/^  web1:/,$s/tags: \[/&restic, /' -e '/^  web1:/a\    params: {restic_repos: [/srv/script]}' fleet.yml
enrol_start --all
answer_last 'test these backups' edit
answer_last 'Repository' rest:https://me:typo@nas/x
name_repository '' '' '' '' ''
answer_last 'test these backups' y
screen_wait 'one of these words in full' 600
answer_last 'test these backups' edit
name_repository '' '' '' '' ''
answer_last 'Repository' /srv/cron
answer_last 'Account .root.' ''
answer_last 'Password file' ''
answer_last 'Env file or script' ''
answer_last 'Hours until' ''
answer_last 'test these backups' yes
for gigabytes in 0 much 0.5; do answer_last 'Gigabytes a day' "$gigabytes"; done
screen_wait 'to make the changes' 600
same "$(traces)" '' "what was opened before the operator agreed"
answer 'to make the changes' yes
enrol_end
say "$said"
lacks "$(as max cat fleet.yml)" 'luna|typo|secret-word' "what is declared"
lacks "$said" secret-word "the terminal"
holds "$(as max cat fleet.yml | tr -s '\n ' ' ')" 'name: /srv/unit,? user: backup,? env_file: /etc/save-unit.env,? hours: 170' "the unit's job"
holds "$(finding web1 restic)" '^ok 12 snapshots in 3 sets' "weekly backups that are five days old"
holds "$(finding web1 backup-presence)" '^ok 3 repositories' "their presence"
same "$(traces)" /run/opened "what the checks opened or ran"

say "the repositories that were given a budget are tested"
holds "$(as max cat fleet.yml | tr -s '\n ' ' ')" 'test_gb: 0[^.].*test_gb: 0.5.*test_gb: 20' "the budgets"
on web1 find /var/lib/opsdeck-backup-test -name lock -exec flock {} true ';'
sweep
holds "$(finding web1 backup-test)" '^ok 2 of 3 repositories tested' "the tests"
holds "$(deck max get backups --csv)" '/srv/unit",.*restored 1 file' "the table"

say "a later enrolment of all hosts asks nothing more"
enrol_start --all
answer 'to make the changes' yes
enrol_end

say "a script that luna can change is no longer read"
on web1 sh -c 'chown luna /root/backup.sh; rm /run/opened'
sweep
holds "$(finding web1 restic)" '^unknown.*another account can change /root/backup.sh' "the finding"
same "$(traces)" '' "what ran"

say "repositories are removed by answers too"
enrol_start web1
for name in script cron unit; do
	name_repository /srv/$name
	answer_last 'change or remove' remove
done
name_repository ''
answer 'to make the changes' yes
enrol_end
lacks "$(as max cat fleet.yml; on web1 cat /usr/local/lib/opsdeck/list-root)" 'restic|backup' "what is left"
