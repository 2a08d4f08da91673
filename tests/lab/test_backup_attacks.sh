#!/usr/bin/env bash
# The declared account, the owner of a directory and a forged archive try to get more from a restore than they have.
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

say "a forged archive writes nothing outside its directory"
# This also plays an archive that has taken control of borg.
on "$host" sed -i '1a import os, sys; "extract" in sys.argv and os.system("touch /etc/planted-by-borg 2>/dev/null")' /usr/bin/borg
change rolled-back "backup: /srv/forged, do: restore, repository: /opt/borg, snapshot: '$(archive forged)'"
same "$(there 'find /etc -name "planted*"')" '' "the planted files"
holds "$said" 'could not restore everything' "the failure"

say "a forged archive reaches no FIFO"
there 'systemd-run -q -u fifo -p Type=exec sh -c "exec cat <>/etc/fifo >/run/received"'
until_true 20 "the reader" there 'test -e /run/received'
states=()
for source in /srv/forged:{symlink,hardlink} /srv/part:dots; do
	propose_steps "backup: ${source%:*}, do: restore, repository: /opt/borg, snapshot: '$(archive "${source#*:}")'"
	review "$id"
	approve_reviewed "$id" "$host" >/dev/null 2>&1 || true
	states+=("$(proposal_state "$id")")
done
there 'echo end >/etc/fifo'
until_true 20 "the last line" there 'grep -q end /run/received'
same "$(there 'cat /run/received')" end "what the FIFO has received"
same "${states[*]}" 'rolled-back rolled-back rolled-back' "these restores"
on "$host" install /dev/stdin /usr/sbin/mount <<-'END'
	#!/bin/sh
	case $* in *nosymfollow*) exit ;; esac
	exec /usr/bin/mount "$@"
END
fails_cleanly 'needs the mount option' /srv/t/site "$borg"
there 'rm /usr/sbin/mount'

say "set-ID files, capabilities and devices need a param, and replace needs a review"
restore /srv/t/tools "$restic"
for question in "directory $place" "file $place/setuid"; do
	try_tool inspect "{\"host\": \"$host\", \"topic\": \"${question% *}\", \"name\": \"${question#* }\"}" >/dev/null || true
	holds "$said" 'bars' "the agent's answer"
done
refuses 'set-ID files' "$replace"
refuses 'must be an ID' "${replace/tools/site}"
there 'mv /usr/sbin/getcap /root'
propose_steps "$strict, accept: [origin, setuid]"
review "$id"
holds "$view" 'RISK: it may have file capabilities' "the review"
deck max proposal withdraw "$id" -m no >/dev/null
there 'mv /root/getcap /usr/sbin'
inode=$(there 'stat -c %i /srv/t/tools')
verify="rollback: [{host: $host, $strict, accept: [origin, setuid]}]" propose_steps 'command: [/bin/false]'
permitted held
same "$(there 'stat -c %i /srv/t/tools')" "$inode" "the directory after a rollback step"
deck max proposal approve "$id" --keep -m 'Nothing has changed.' >/dev/null
apply committed "$strict, accept: [origin, setuid]"
holds "$view" 'RISK: it has set-ID.*devices .3' "the review"

say "what an ordinary account has restored replaces only its own data"
restore /etc/cron.d "$eve"
holds "$view" 'will belong to eve' "the review"
refuses 'does not own /etc/cron.d' "$replace"
apply committed "$discard"
lacks "$(saved)" "$place" "the saved data"
there 'rm -r /home/eve/notes'
restore /home/eve/notes "$eve"
refuses 'eve could have tricked' "$strict, accept: rights"
apply committed "$strict, accept: [origin, rights]"
same "$(there 'stat -c %U /home/eve/notes/file')" eve "the owner"
same "$(there 'stat -c "%G %a" /home/eve/notes/key')" 'eve 600' "a file that has lost its group"

say "the owner of a directory above the path swaps it"
restore /home/eve/closed/secret "$restic"
there 'cd /home/eve; runuser -u eve -- sh -c "mv closed moved; ln -s /etc closed"'
refuses 'symbolic link' "$replace"
there 'cd /home/eve; runuser -u eve -- sh -c "rm closed; mkdir closed"'
refuses 'eve would reach files of the account root' "$replace"
there 'cd /home/eve; mv closed open; mv moved closed
	printf "[Service]\nExecStart=sleep infinity\nExecStop=sh -c \"cd /home/eve; mv closed moved; mv open closed\"\n" \
		>/etc/systemd/system/swap.service; systemctl start swap'
refuses 'eve could have tricked' "$strict, accept: rights"
apply rolled-back "$strict, accept: [origin, rights], stop: swap.service"
holds "$said" 'has moved or changed' "the failure"
same "$(there 'ls /home/eve/closed')" '' "the account's directory"

say "done"
