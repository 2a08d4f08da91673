#!/usr/bin/env bash
# After an enrolment with --yes, each kind of backup job has a lasting row.
#
# Each file in jobs/ is a case. Its `files` and stubs for its `programs` are created, and root runs `then`. `right` says what
# must become of the rows that have one of its `names`: listed (there is one), flagged (one is not ok), alarm, or quiet (none).
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1) checks=(jobs timers cron units restic dumps coverage)

# read_case FILE EXPRESSION: as `json`, for a YAML file.
read_case() { /usr/bin/python3 -c 'import json, sys, yaml; print(json.dumps(yaml.safe_load(sys.stdin)))' <"$1" | json "$2"; }

set_up_case()
{
	local path text mode
	for path in $(read_case "$1" "' '.join([*d.get('files', []), *d.get('programs', [])])"); do
		text=$(read_case "$1" "d.get('files', {}).get('$path', '#!/bin/sh')") mode=644
		if [[ $text == '#!'* ]]; then mode=755; fi
		on web1 install -D -m $mode /dev/stdin "$path" <<<"$text"
	done
	on web1 sh -ec "$(read_case "$1" "d.get('then', '')")" >/dev/null
}

lab_up
install_build
for file in "$lab_dir"/jobs/*.yml; do set_up_case "$file"; done
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
as max opsdeck init ops --from-ssh-config >/dev/null
refused 0 "the enrolment" deck max host enrol web1 --yes
deck max server stop
sweep

problems=$(deck max status --json | json "'\n'.join('{host},{check},{state},{summary}'.format(**f) for f in d['findings'] if f['state'] != 'ok')" || true)
all_rows=$({ deck max get backups --csv; deck max get suggestions --csv; echo "$problems"; } | tr -d '"')
for file in "$lab_dir"/jobs/*.yml; do
	say "${file##*/}"
	rows=$(grep -F "$(read_case "$file" "'\n'.join(d['names'])")" <<<"$all_rows" || true)
	echo "$rows"
	case $(read_case "$file" "d['right']") in
	listed) holds "$rows" 'contents not checked' "the rows" ;;
	flagged) holds "$rows" '(^|,)(suggestion|warn|crit),' "the rows" ;;
	alarm) holds "$rows" '(^|,)(warn|crit),' "the rows" ;;
	quiet) same "$rows" '' "the rows" ;;
	*) fail "the case has no right answer" ;;
	esac
done

say "a failed backup raises one alarm"
same "$(grep -c ldap-backup <<<"$problems")" 1 "the number of alarms"

# enrol_with_directory ANSWER-TO ANSWER: name /srv/export in an enrolment, and answer the question that follows.
enrol_with_directory()
{
	enrol_start web1
	answer_last '^  Directory' /srv/export
	answer_last "$1" "$2"
	answer_last '^  Directory' ''
	answer 'to make the changes' yes
	enrol_end
	sweep
}

say "a dump directory that is not suggested is declared and removed by answers"
on web1 sh -ec 'rm /usr/bin/restic /usr/bin/pg_dump; install -d -o luna /srv/export; mv /var/backups/wiki.sql.gz /srv/export'
enrol_with_directory '^  Account' luna
holds "$(finding web1 dumps)" '^crit.*wiki.sql.gz is empty' "the dump"
holds "$(deck max get backups --csv)" 'wiki-backup.*what it writes to /srv/export is checked' "its job"
enrol_with_directory 'change or remove' remove
lacks "$(as max cat fleet.yml)" dump "fleet.yml"

say "a host without a sign of dumps is not asked for them"
on web1 sh -c 'rm /etc/cron.d/wiki-backup /etc/cron.d/save-ssh /etc/systemd/system/*-backup.*'
enrol_start web1
answer_last 'to make the changes' yes
enrol_end

say "removing the host removes the caches of backup checks, but only with their owners' rights"
for account in root luna kim; do
	on web1 runuser -u $account -- sh -c "cd /; $(cat "$lab_dir/../../src/host/backup_cache.sh"); open_cache && touch \$cache/entry"
done
on web1 find /var/tmp -maxdepth 1 -user kim -exec install -D /dev/null {}/roots/kept ';'
on web1 sh -ec "/usr/local/lib/opsdeck/opsdeck-query listeners; /usr/local/lib/opsdeck/opsdeck-jobs log-cron-results"
on web1 install -D /dev/null /var/lib/opsdeck-data/copy
refused 0 "the removal" deck max host remove web1 --yes
holds "$said" '/var/lib/opsdeck-data, with copies of your data' "what is kept"
on web1 test -e /var/lib/opsdeck-data/copy || fail "the copy is gone"
same "$(on web1 find /var/tmp -path '*/opsdeck-cache.*' -printf '%u ')" 'kim root root ' "the owners of what is left"
lacks "$(on web1 ls /run)" opsdeck "/run"
lacks "$(on web1 pgrep -a cron)" ' -L 15' "cron"
