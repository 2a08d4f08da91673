# shellcheck shell=bash
# Repositories of restic and borg that grow old, lose a series or are damaged.

tool_packages='restic borgbackup'
tool_fleet='tags: [restic, borg, backup-presence]
params:
  restic_repos: [{name: /srv/restic, password_file: /etc/restic/password}]
  backup_hosts: [nas]
  borg_repos: [{name: /srv/borg, env_file: /etc/borg/env}, {name: /home/luna/borg, user: luna, env_file: /home/luna/job}]
  borg_series: [nas]
  backup_repos: [/srv/restic, /srv/copy]'

tool_setup() # ROOT HOST
{
	mkdir -p "$1/etc/restic" "$1/etc/borg" "$1/srv/data"
	write "$1/etc/restic/password" 0600 <<<lab-only
	write "$1/etc/borg/passphrase" 0600 <<<lab-only
}

tool_ready()
{
	date >/srv/data/notes
	repo init
	repo backup --host nas /srv/data
	vault init -e repokey /srv/borg
	vault create "$(archive nas)" /srv/data
	cp -a /srv/restic /root/restic
	vault init -e repokey /srv/copy
	runuser -u luna -- sh -ec 'export BORG_PASSPHRASE=hers; cd; borg init -e keyfile borg; borg create borg::luna /srv/data'
	printf '%s\n' BORG_REPO=/srv/borg 'BORG_PASSCOMMAND=cat /etc/borg/passphrase' >/etc/borg/env
	printf '%s\n' '#!/bin/sh' 'export BORG_PASSPHRASE=hers' | install -o luna /dev/stdin /home/luna/job
}

open_as_root() { /usr/local/lib/opsdeck/opsdeck-as root /usr/local/lib/opsdeck/opsdeck-backup "$1" /etc/borg/env - borg --bypass-lock list; }

# borg would write a new index through the links that luna has left in her repository.
list_with_links()
{
	echo kept >/root/victim
	runuser -u luna -- sh -ec 'cd; borg init -e none trap; cd trap
		for file in index.* hints.*; do rm "$file"; ln -s /root/victim "$file.tmp"; done'
	open_as_root /home/luna/trap || true
	[ "$(cat /root/victim)" = kept ]
}

tool_judge()
{
	run_on backups list_with_links || { echo "root wrote through a link of luna" && return 1; }
	run_on backups list_during_backup || { echo "borg was started during a backup" && false; }
}

# The backup holds the locks of the repository and of root's cache until its input ends.
list_during_backup()
{
	{
		until_true 20 sh -c 'ls /root/.cache/borg/*/lock.exclusive'
		open_as_root /srv/borg 2>/run/refusal || true
	} | vault create /srv/borg::busy - && vault delete /srv/borg::busy && grep -q 'in use' /run/refusal
}

repo() { restic -q -r /srv/restic -p /etc/restic/password "$@"; }
vault() { BORG_PASSCOMMAND='cat /etc/borg/passphrase' BORG_RELOCATED_REPO_ACCESS_IS_OK=yes borg "$@"; }
put_back() { rm -rf "/srv/$1" && cp -a "/root/$1" "/srv/$1"; }
archive() { echo "/srv/borg::$1-$(date -d "${2:-today}" +%F)"; }

# Snapshots that are three days old take the place of today's.
repo_old()
{
	repo backup --host nas --time "$(date -d '3 days ago' '+%F %T')" /srv/data
	repo forget --keep-last 0 "$(repo snapshots --json | python3 -c '
import json, sys
print(max(json.load(sys.stdin), key=lambda s: s["time"])["short_id"])')"
}
vault_old()
{
	vault create --timestamp "$(date -u -d '3 days ago' +%FT%T)" "$(archive nas '3 days ago')" /srv/data
	vault delete "$(archive nas)"
}

turns restic repo_old 'put_back restic' crit 'newest is from .* more than 26 h ago'
turns restic 'repo backup --host web1 /srv/data; repo forget --host nas --keep-last 1 --keep-tag none
	repo forget "$(repo snapshots --host nas --json | python3 -c "import json, sys; print(json.load(sys.stdin)[0][\"short_id\"])")"' \
	'put_back restic' crit 'nas: no snapshot'
turns restic 'mv /srv/restic /srv/away' 'mv /srv/away /srv/restic' crit 'the repository is missing'
turns restic 'rm -r /srv/restic/data' 'put_back restic' crit 'nothing can be restored'
turns restic 'echo wrong >/etc/restic/password' 'echo lab-only >/etc/restic/password' unknown 'wrong password'
turns borg vault_old 'vault create "$(archive nas)" /srv/data' crit 'nas in /srv/borg: newest is from .* more than 26 h ago'
turns borg 'vault create "$(archive web1)" /srv/data; vault delete -a "nas-*" /srv/borg' \
	'vault create "$(archive nas)" /srv/data' crit 'nas: no archive'
turns borg 'echo wrong >/etc/borg/passphrase' 'echo lab-only >/etc/borg/passphrase' unknown '/srv/borg: no valid passphrase'
turns borg 'mv /home/luna/borg /home/luna/away' 'mv /home/luna/away /home/luna/borg' crit '/home/luna/borg: the repository is missing'
turns borg 'mv /srv/borg /srv/away' 'mv /srv/away /srv/borg' crit 'the repository is missing'
turns backup-presence 'mv /srv/restic /srv/away' 'mv /srv/away /srv/restic' crit '/srv/restic: is gone'
turns backup-presence 'touch -d "3 days ago" /srv/copy/index.*' 'vault create /srv/copy::new /srv/data' crit '/srv/copy: was last written'
