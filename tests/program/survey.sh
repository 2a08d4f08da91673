#!/bin/sh
# What the enrolment reads from the text of a backup job. tests/lab/test_first_day.sh has real jobs, and who may write them.
# shellcheck disable=SC2016,SC2154
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

# calls TEXT WANTED: the repository and password file of each call of restic.
calls()
{
	step=$1
	is "$(
		set +eu
		# shellcheck source=src/enrol/survey.sh
		. "$src/src/enrol/survey.sh"
		printf '%s\n' "$1" | awk -v program=restic -v wanted='-r --repo RESTIC_REPOSITORY,-p PW,' -v job=j -v home=/root \
			-v host=nas.lan "$find_calls" | cut -f3- | tr '\t\n' ' ;'
	)" "$2"
}

calls '0 3 * * * root restic -r /a -p /pw backup /etc
0 4 * * * root /usr/bin/restic --repo=/b backup /etc' '/a /pw;/b -;'
calls 'RESTIC_REPOSITORY=/a restic backup /etc && cp -r /var/backups /mnt' '/a -;'
calls 'restic backup /etc -r /a>/dev/null 2>&1' '/a -;'
calls '(restic -r /a backup /etc)' '/a -;'
calls 'R=/git; R=/a; cd / # R=/old
restic -r "$R" backup; restic version' '/a -;'
calls 'export B=/srv PW="$HOME/pw"; out=$(restic -r "${B}/$(hostname -s)" backup)' '/srv/nas /root/pw;'
calls 'ExecStart=/bin/sh -c "restic backup --tag $(date +%F) -p ~/pw"
Environment="RESTIC_REPOSITORY=/srv/%H"' '/srv/nas.lan /root/pw;'
calls 'restic -r $(cat /etc/repo) backup' '$? -;'
calls 'restic backup' '- -;'
calls 'echo restic -r /a; ls /srv/restic # restic -r /b' ''
