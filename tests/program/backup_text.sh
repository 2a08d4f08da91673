#!/bin/sh
# What opsdeck-backup reads from the text of a backup job. backup_trust.sh tests whose text it reads.
# shellcheck disable=SC2016,SC2154,SC2034
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

# calls PROGRAM TEXT WANTED [FILTER...]: the name of each call's repository, and its other variables without the prefix.
calls()
{
	step=$2
	is "$(
		set +eu
		# shellcheck source=src/host/opsdeck-backup.sh
		. "$src/src/host/opsdeck-backup.sh"
		program=$1 job=j account=root uid=0 home=/root host=nas.lan
		printf '%s\n' "$2" | eval "${4:-cat}" | follow 0 j | print_calls | uniq | cut -f3,5- |
			sed -E "s/$tab(RESTIC_REPOSITORY|BORG_REPO)=[^$tab]*//; s/$tab(RESTIC_|BORG_)?/ /g" | tr '\n' ';'
	)" "$3"
}

calls restic 'restic -r /a -p /pw backup /etc
/usr/bin/restic --repo=/b backup /etc' '/a PASSWORD_FILE=/pw;/b;'
calls restic 'RESTIC_REPOSITORY=/a restic backup /etc && cp -r /var/backups /mnt' '/a;'
calls restic 'restic backup /etc -r /a>/dev/null 2>&1' '/a;'
calls restic '(restic -r /a backup /etc)' '/a;'
calls restic 'R=/git; R=/a; cd / # R=/old
restic -r "$R" backup; restic version' '/a;'
calls restic 'export B=/srv RESTIC_PASSWORD_FILE="$HOME/pw"; out=$(restic -r "${B}/$(hostname -s)" backup)' '/srv/nas PASSWORD_FILE=/root/pw;'
calls restic 'ExecStart=/bin/sh -c "restic backup --tag $(date +%F) -p ~/pw"
Environment="RESTIC_REPOSITORY=/srv/%H"' '/srv/nas.lan PASSWORD_FILE=/root/pw;' fill_unit
calls restic 'R=${1:-/a}; restic -r "${S:-$R}" backup' '/a;'
calls restic 'restic -r $(cat /etc/repo) backup' '-;'
calls restic 'restic backup' '-;'
calls restic 'echo restic -r /a; ls /srv/restic # restic -r /b' ''

calls restic 'R="restic -r /a"; $R backup; O="-r /b"; $(which restic) $O backup' '/a;/b;'
calls restic ': "${RESTIC_REPOSITORY:=/a}"; restic backup' '/a;'
calls restic 'save() { restic backup; }; RESTIC_REPOSITORY=/a; save; RESTIC_REPOSITORY=/b; save' '/b;/a;'

# Other machines and accounts
calls restic 'ssh nas restic -r /a backup; /usr/bin/docker run x restic -r /b backup; su - luna -c "restic -r /c backup"' ''
calls restic 'sudo -u postgres pg_dumpall | restic -r /a backup --stdin && docker compose stop; restic -r /b backup /etc/ssh /' '/a;/b;'

# Passwords
calls restic "RESTIC_PASSWORD='a\$HOME; b' restic -r /a backup" '/a PASSWORD=a$HOME; b;'
calls restic 'RESTIC_PASSWORD="a\$HOME\"" restic -r /a backup' '/a PASSWORD=a$HOME";'
calls restic 'RESTIC_PASSWORD=a&b (c) $HOME
restic -r /a backup' '/a PASSWORD=a&b (c) $HOME;' quote_values
calls restic 'RESTIC_PASSWORD=one restic -r /a backup; restic -r /b --password-command "pass b" backup' \
	'/a PASSWORD=one;/b PASSWORD_COMMAND=pass b;'
calls borg 'F=/pw; P="$(cat "$F")"; export BORG_PASSPHRASE=$P; borg create -p /a::x /etc' '/a PASSCOMMAND=cat "/pw";'
calls borg 'BORG_PASSPHRASE=$(< ~/pw) borg create /a::x /etc' '/a PASSCOMMAND=cat  /root/pw;'
calls borg 'BORG_PASSPHRASE=$(cat /pw | head -n 1) borg create /a::x /etc' '/a PASSCOMMAND=cat /pw;'
calls borg 'BORG_PASSPHRASE=$(cat /pw | rev) borg create /a::x /etc' '/a;'
calls borg 'save() { borg create ::x /etc; }
export BORG_REPO=/a BORG_PASSCOMMAND="cat /pw"' '/a PASSCOMMAND=cat /pw;'

# Only settings that it takes to open a repository are passed on, and a name has no secret.
calls restic 'LD_PRELOAD=/x AWS_SECRET_ACCESS_KEY=k restic -r s3:https://s3.example/b backup' 's3:https://s3.example/b AWS_SECRET_ACCESS_KEY=k;'
calls borg 'BORG_CACHE_DIR=/c borg create --rsh "ssh -i /k" ssh://u@box:23/~/b::x /etc' 'ssh://u@box:23/_/b RSH=ssh -i /k;'
calls restic 'restic -r rest:https://me:se/cr@et@box/b backup' 'rest:https://box/b;'
calls restic 'restic -r rclone::sftp,host=h,pass=secret:b backup' 'rclone::sftp:b;'

calls borg 'location:
    repositories:
        - /a # local
        - path: "ssh://box/./{hostname}"
          label: box
    source_directories:
        - /etc
storage:
    # encryption_passphrase: old
    encryption_passphrase: a $b' '/a PASSPHRASE=a $b;ssh://box/./nas PASSPHRASE=a $b;' 'awk "$from_borgmatic"'

step='words that are joined'
is "$(sh -c ". '$src/src/host/opsdeck-backup.sh'; opsdeck_backup /a root - restic '--no-lock snapshots'" 2>&1 | cut -d: -f1)" usage
