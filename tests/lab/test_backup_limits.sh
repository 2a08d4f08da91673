#!/usr/bin/env bash
# Restores meet unusual files, missing parents, bind mounts, a small disk and a damaged repository.
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

say "a sparse file and a long path are restored"
keyed="repository: /opt/keyed, snapshot: '$(there 'BORG_PASSPHRASE=word borg list --format "{id}" /opt/keyed')'"
restore /mnt/small/odd "$keyed"
apply committed "$discard"

say "a parent that had an ACL, or is unknown, comes back closed"
for source in "$restic" "$keyed"; do
	there 'rm -r /srv/t/acl'
	restore /srv/t/acl/app "$source"
	apply committed "$strict, accept: [origin, rights]"
	holds "$view" 'only its owner can enter' "the review"
	same "$(there 'stat -c "%U %a" /srv/t/acl')" 'root 700' "the parent"
done

say "a repository with a declared password must have a key"
lacks "$(deck max check run "$host" borg 2>&1)" 'may be forged|cannot be opened' "the check"
there 'rm -r /opt/keyed; cp -a /opt/borg /opt/keyed'
refuses 'may be forged' "backup: /srv/t, do: restore, ${borg/borg/keyed}"
holds "$(deck max check run "$host" borg 2>&1)" 'may be forged' "the check"
there 'mkdir /opt/keyed/lock.exclusive'
refuses 'break-lock' "backup: /srv/t, do: restore, $keyed"

say "a directory of which only a part was backed up is replaced only if that is accepted"
restore /srv/part "$restic"
refuses 'only a part.*press p and a' "$replace"
replace_by_keys a "restored /srv/part"

say "data that was in use is examined again, and outlasts the undo of its restore"
restore /srv/t/parent/app "$restic"
on "$host" install /dev/stdin /usr/sbin/use-data <<-'END'
	#!/bin/sh
	cd /srv/t/parent/app
	install -m 4755 /bin/true planted
	ln -s ../.. data/outer
	ln -s ../data data/inner
	chown daemon ..
	chmod 751 ..
	exit 1
END
there 'printf "[Service]\nType=oneshot\nExecStart=use-data\n" >/etc/systemd/system/use-data.service'
apply rolled-back "$replace, stop: use-data.service"
holds "$(undo_restore)" restored-stays "the undo"
propose_steps "$discard"
review "$id"
holds "$view" 'no other copy' "the review"
lacks "$view" 'NOT THE RESTORED' "the review"
deck max proposal withdraw "$id" -m no >/dev/null
there "cp -a $place $place.new; rm -r $place; mv $place.new $place"
refuses 'accept: .*setuid' "$replace"
on "$host" rm "$place/planted"
refuses 'accept: .origin, rights]' "$replace"
replace="$strict, accept: [origin, rights]"

say "the source of a bind mount is neither replaced nor deleted"
there 'mount --bind /srv/t/parent/app/data /mnt/bound'
refuses 'bind mount /mnt/bound' "$replace"
there "umount /mnt/bound; systemd-run -q -u bound -p Type=exec -p BindPaths=$place/data:/mnt/bound sleep infinity"
refuses 'through the mount /mnt/bound' "$discard"
there 'systemctl stop bound; systemd-run -q -u hidden -p Type=exec -p BindPaths=/srv/t/parent/app:/mnt/bound sleep infinity'
apply rolled-back "$replace"
holds "$said" 'in use by the mount /mnt/bound' "the failure"
there 'systemctl stop hidden'

say "what the rollback of a replacement needs is not removed"
apply committed "$replace"
holds "$view" 'NOT THE RESTORED' "the review"
holds "$view" 'had the owner' "the review"
holds "$view" 'lead out of it: 1' "the review"
holds "$(undo_restore)" restored-in-use "the undo"
refuses 'was put in place' "$discard"

say "another file system: its mount point, and its free space"
restore /mnt/small "$borg"
holds "$place" '^/mnt/small/.opsdeck-data/' "the place"
refuses 'one by one' "$replace"
fails_cleanly 'make room' /mnt/small/big "$restic"
holds "$view" 'does not fit' "the review"
apply committed "$discard"
restore /mnt/small/big "$restic"
apply committed "$replace"
there 'printf "#!/bin/sh\ncase \$* in *extract*) head -c 10M /dev/zero >grown; sleep infinity; esac; exec /usr/bin/borg \"\$@\"" |
	install /dev/stdin /usr/sbin/borg'
fails_cleanly 'before it filled the disk' /mnt/small/little "$borg"

say "an incomplete restore fails, and keeps what it has got"
there 'sed -i "s|head.*infinity|mkdir -p srv/t/site; exit|" /usr/sbin/borg'
change rolled-back "backup: /srv/t/site, do: restore, $borg"
holds "$said" 'only 1 of 2' "the failure"
there 'rm /usr/sbin/borg; find /opt/restic/data -type f -size +100k -delete'
change rolled-back "backup: /srv/t, do: restore, $restic"
holds "$said" 'could not restore everything' "the failure"
sweep
until_true 20 "the row" is_listed "partly restored by $id"
say "done"
