#!/usr/bin/env bash
# Data outside the project's directory, and others who meddle with it: a container, an account, and a mount.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

# This stands for a disk of the host.
truncate -s 64M "$tmp/disk"
disk=$(losetup -f --show "$tmp/disk") || skip "there is no loop device"
clean_up() { losetup -d "$disk"; }
sh_on() { on docker1 sh -ec "$1"; }
# bad_with MOUNT: print a step that gives the second service this mount, and the version that fails.
bad_with()
{
	echo "file: /srv/ledger/compose.yaml, edit: [{old: 'image: helper', new: 'image: ledger:3'}, {old: '[/www]', new: '[/www, $1]'}]"
}

estate_make
keep_logins

say "a container plants device files where the copy will be"
sh_on 'mkdir /mnt/pool; mount -t tmpfs -o mode=755,size=200m pool /mnt/pool; mkdir /mnt/pool/app; echo evil >/mnt/pool/app/x
	docker run -d --name media --network none -v /mnt/pool:/pool helper >/dev/null'
start_until 'cp -aT*/pool/app*' "$(bad_with /mnt/pool/app:/app)" "$up"
place=/pool/.opsdeck-data/$(data_sets incomplete).1
on docker1 docker exec media sh -ec "busybox mkdir $place; busybox mknod $place/x b $(stat -c '%Hr %Lr' "$disk")"
go_on
wait "$approval" || true
lacks "$(head -c 4 "$disk" | tr -d '\0')" evil "the host's disk"
ends rolled-back 'cannot copy /mnt/pool/app'
lacks "$(on docker1 findmnt /mnt/pool)" nodev "the host's own mount"

say "an account renames a directory during the copy"
sh_on 'install -d -o luna /srv/ledger/files/hers /srv/ledger/files/hers/a'
start_until 'cp -aT*/files*' "$bad" "$up"
on docker1 runuser -u luna -- sh -ec 'cd /srv/ledger/files/hers; mv a b; mv b a'
go_on
ends rolled-back
holds "$said" 'changed its data during the copy' "a copy of data that changes"
serves_all "after a copy that was given up"

say "the data is out of sight when its state is noted"
start_until 'find */files?-depth*' "$bad" "$up"
sh_on 'mv /srv/ledger/files /srv/ledger/away'
go_on
ends rolled-back 'has moved its data'
sh_on 'mv -T /srv/ledger/away /srv/ledger/files; docker restart ledger-app-1 >/dev/null'

say "a mount that the upgrade adds is copied"
sh_on 'mkdir -p /opt/ledger; echo 1 >/opt/ledger/rows'
change rolled-back "$(bad_with /opt//ledger/.:/www/volume)" "$up"
same "$(on docker1 ls /opt/ledger)" rows "the added mount after the rollback"

say "a file system that is mounted in the data is neither moved nor emptied"
aside=$(data_sets aside)
sh_on "mkdir /mnt/nas; touch /mnt/nas/photo; mount --bind /mnt/nas /srv/ledger/files/hers; mount --bind /mnt/nas /var/lib/opsdeck-data/$aside.2/hers"
refuses 'cannot replace /srv/ledger/files.*mount point' "$up, data: $aside"
refuses 'unmount it first' "compose: /srv/ledger, do: discard, data: $aside"
sh_on "umount /srv/ledger/files/hers /var/lib/opsdeck-data/$aside.2/hers"

say "a file that the job has written is swapped before it gets into the restored data"
start_until 'mount *--bind*/opsdeck-data*' 'file: /srv/ledger/files/settings, content: new' "$up, data: $aside"
sh_on 'echo treasure >/srv/ledger/files/settings'
go_on
ends committed
same "$(on docker1 cat /srv/ledger/files/settings)" new "a swapped file"

say "an account hides a closed directory, to read its file in the restored data"
sh_on "install -d -o luna /var/lib/opsdeck-data/$aside.2/hers/closed
	install -d -m 700 /srv/ledger/files/hers/closed; install -m 644 /dev/null /srv/ledger/files/hers/closed/key"
start_until 'mount *--bind*/opsdeck-data*' 'file: /srv/ledger/files/hers/closed/key, content: hidden-word' "$up, data: $aside"
on docker1 runuser -u luna -- sh -ec 'cd /srv/ledger/files/hers; mv closed away; mkdir -m 755 closed'
go_on
wait "$approval" || true
same "$(on docker1 grep -rl hidden-word /srv/ledger/files /var/lib/opsdeck-data)" /srv/ledger/files/hers/away/key "a file of a closed directory"
ends held 'in the restored data'
sh_on 'cd /srv/ledger/files/hers; mv -T away closed'
roll_back
propose_steps 'file: /srv/ledger/files/hers/closed/new, content: hidden-word' "$up, data: $aside"
said=$(approve "$id" docker1 2>&1) || true
holds "$said" 'another owner, mode or ACL' "a new file of a closed directory"

say "a rollback step that restores data repeats no step that was undone"
verify="verify: [{command: [/bin/false], host: docker1}], rollback: [{host: docker1, $up, data: $aside}]" \
	propose_steps 'file: /srv/ledger/files/settings, content: wrong'
said=$(approve "$id" docker1 2>&1) || true
same "$(on docker1 cat /srv/ledger/files/settings)" old "a step that was undone ($said)"

say "another file system takes the place of the data"
sh_on 'mkdir -p /opt/real/data /opt/decoy/data; echo 1 >/opt/real/data/rows; mount -t tmpfs decoy /opt/decoy/data'
start_until 'sync */ran.new' "$(bad_with /opt/real/data:/real)" "$up"
sh_on 'mv /opt/real /opt/away; mv /opt/decoy /opt/real'
go_on
wait "$approval" || true
same "$(data_sets copy)" '' "the copy of a decoy"
ends rolled-back 'another file system is mounted'

say "a link in a copied directory hides no data"
sh_on 'ln -s /opt/ledger /srv/ledger/files/db'
change rolled-back "$(bad_with ./files/db:/db)" "$up"
holds "$said" 'cannot copy /srv/ledger/files/db .*symbolic link' "a mount that is a link"

say "root does not copy what an account can swap, or what the host may use"
sh_on 'mkdir -p /srv/ledger/hers/a/data /etc/ledger; chown luna /srv/ledger/hers'
change committed "$(edit '[/www]' '[/www, ./hers/a/data:/a, /etc/ledger:/b]')" "$up"
holds "$(propose_steps "$bad" "$up, backup: partial" && review "$id" && grep 'NOT COPIED' <<<"$view" | xargs)" \
	'/etc/ledger .*the host may use.*/hers/a/data .*can rename' "data that is not safe to copy"
say "done"
