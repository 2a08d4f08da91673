#!/usr/bin/env bash
# A Docker host is destroyed, and its applications come back on another from restic and borg. Then the old host returns.
# shellcheck source=tests/lab/two_dockers.sh
. "$(dirname -- "$0")/two_dockers.sh" "$@"

# approve_start PATTERN: review the proposal that the last one has made, and approve it. Its review is in $view.
approve_start()
{
	id=$(grep -Eo 'P-[0-9]+ proposes' <<<"$said" | cut -d ' ' -f 1) || fail "no second proposal: $said"
	review "$id"
	lacks "$view" 'max says' "the review of the start"
	decide committed "$1"
}

in_place()
{
	say "the forum has lost its rows, and is recovered in place"
	in_docker docker1 <<<"echo 'DELETE FROM items' | mariadb_in forum"
	id=$(propose '{recover: forum, host: docker1}')
	decide committed 'nothing is started yet'
	lacks "$(page docker1 8082)" '<p>' "the forum before the second approval"
	approve_start 'forum-app-1: running'
	holds "$view" 'gets the database app from /var/backups/dumps/forum.sql' "the review"
	holds "$view" 'NOT RESTORED: db also had the database stats' "the review"
	holds "$(page docker1 8082)" '<p>[0-9a-f]{32}' "the forum"
	holds "$(saved_rows docker1)" 'former /srv/forum' "the replaced data"

	say "data behind a link is recovered in place"
	on docker1 sh -c 'echo sour >/data/notes/note'
	id=$(propose '{recover: notes, host: docker1}')
	decide committed 'nothing is started yet'
	approve_start 'notes-app-1: running'
	same "$(on docker1 docker exec notes-app-1 cat /data/note)" milk "the notes"
}

give_password() { as max sh -ec "mkdir -p ~/.config/opsdeck; printf '%s: [echo, $1]\\n' backup-docker1 backup-docker1-2 >~/.config/opsdeck/secrets.yml"; }

# recover NAME [KEYS]
recover() { id=$(propose "{recover: $1, host: docker1, to: docker2, ${2-}}") || fail "$id"; }

leaves_no_login() { same "$(on web1 sh -c 'grep -rl opsdeck-recovery ~store/.ssh' || true)" '' "keys on the storage"; }

dead_host()
{
	say "docker1 is destroyed, and root on docker2 has no key"
	"$lab" down --now docker1
	deck max sweep docker1 >/dev/null || true
	same "$(on docker2 sh -c 'ls /root/.ssh 2>/dev/null | grep -v authorized' || true)" '' "root's keys on the new host"
	give_password wrong
	recover notes
	decide rolled-back 'restic: the password is wrong.*borg: the password is wrong'
	leaves_no_login
	give_password word
	recover all
	decide committed 'NOT RESTORED: the backup lacks /srv/scratch/compose.yaml'
	lacks "$view" 'has FAILED' "the review after a wrong password"
	leaves_no_login
	same "$(on docker2 ls /var/lib/opsdeck-host/storage-keys)" '' "the private keys"
	same "$(on docker2 docker ps -q)" '' "what runs before the second approval"
	approve_start 'wiki-app-1: running'
	holds "$view" 'image: docker2:5000/postgres:17' "the Compose file in the review"
	lacks "$view" 'PASSWORD: (secret|other)' "the review"
	lacks "$view" sunshine "the review"
	holds "$view" '/srv/my notes/data is behind a symbolic link' "the review"
	holds "$view" 'shop.*: the backup job for .* stays behind: make one on docker2' "the review"
	holds "$view" 'opsdeck host remove docker1' "the review"
	holds "$(deck max get apps)" 'shop .*runs on docker2 now' "the dead host's row"
	same "$(on docker2 sh -c 'find /var/lib/apt/lists -type f; find /etc/apt -name "*opsdeck*"')" '' "the lists and settings of apt"
	same "$(on docker2 docker exec notes-app-1 sh -c 'cat /data/note; printenv WORD' | xargs)" 'milk sunshine' "the notes"
	holds "$(page docker2 8081)" '<p>[0-9a-f]{32}' "the shop"
	holds "$(page docker2 8082)" '<p>[0-9a-f]{32}' "the forum"
	for name in wiki handbook; do
		holds "$(on docker2 docker exec -w /usr/share/mediawiki $name-app-1 php maintenance/run.php getText 'Main Page')" 'File:Photo.png' $name
		on docker2 docker exec $name-app-1 sh -c 'ls /var/lib/mediawiki/images/*/*/Photo.png' >/dev/null
	done
	same "$(on docker2 docker exec shop-app-1 cat /sessions/max /uploads/first.txt | xargs)" 'basket first' "the shop's files"
	same "$(on docker2 sh -c 'grep -rlx word /var/lib/opsdeck-host' || true)" '' "copies of the password"
	lacks "$(ops_git log -p)" '\bword\b' "the ops repo"
}

# Under another name, web1 stands for a storage box, whose web page takes a key.
storage_box()
{
	local key box='restic: "sftp:store@box:restic"'
	say "a storage that is not enrolled"
	on docker2 sh -c "echo $("$lab" addr web1) box >>/etc/hosts"
	recover forum "$box"
	review "$id"
	key=$(grep -Eo 'ssh-ed25519 .* opsdeck-recovery' <<<"$view") || fail "the review has no key: $view"
	start_approval "docker2 as myself"
	ends rolled-back 'its storage refuses the login'
	grep -qF -- "$key" <<<"$said" || fail "the failure has another key: $said"
	on web1 sh -c 'cat >>~store/.ssh/authorized_keys' <<<"$key"
	recover forum "$box"
	decide committed 'proposes'
	same "$(on docker2 ls /var/lib/opsdeck-host/storage-keys)" '' "the private keys"
	deck max proposal reject "$(grep -Eo 'P-[0-9]+ proposes' <<<"$said" | cut -d ' ' -f 1)" -m test >/dev/null
	on web1 sh -c 'sed -i /opsdeck-recovery/d ~store/.ssh/authorized_keys'
}

comes_back()
{
	say "docker1 returns"
	"$lab" up docker1
	until_true 120 "the shop on the old host" page docker1 8081
	sweep
	sweep
	holds "$(finding docker1 compose)" '^crit .*runs here and on docker2' "the old host"
	until_true 120 "the alarm" was_sent 'runs here and on docker2'
}

[ "${BASH_SOURCE[0]}" = "$0" ] || return 0
prepare_estate
in_place
dead_host
storage_box
comes_back
