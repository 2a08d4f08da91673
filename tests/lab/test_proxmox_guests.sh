#!/bin/bash
# Changes of Proxmox guests: a snapshot first, the way back to it, its expiry after a migration, and backups and disks.
# shellcheck source=tests/lab/proxmox.sh
. "$(dirname -- "$0")/proxmox.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

checks+=(files proxmox-backup-jobs)
snapshot='{guest: web1, do: snapshot}'

snapshots() { sed -n 's/^\[\(.*\)\]$/\1/p' "$pve"/etc/nodes/*/lxc/101.conf | xargs; }
has_snapshots() { [ "$(snapshots)" = "$1" ]; }
backups() { sweep && deck max get backups; }
propose_steps() { id=$(propose "{title: A change, reason: To be verified., runbook: services, steps: [$1]}"); }

review_refuses() # PATTERN STEP
{
	propose_steps "$2"
	! said=$(deck max proposal review "$id" 2>&1 </dev/null) || fail "not refused: $said"
	holds "$said" "$1" "the refusal"
}

cluster_up
enrol_hosts
confirm_guests
put_file web1 /srv/orders <<<'one order'

say "a change fails in its second wave: the snapshot is kept, and nothing goes back by itself"
change partial 'took the snapshot' "$snapshot, {command: [/usr/bin/rm, /srv/orders], hosts: [web1, store1]}"
kept=$(snapshots)
holds "$(backups)" "kept, since $id has not succeeded" "the list of backups"
on web1 test ! -e /srv/orders

say "p on the host goes back to the snapshot"
screen_open max max
screen_wait operator
keys / && type_text web1 && keys Enter End p
screen_wait "web1 to the snapshot $kept"
keys g
screen_wait 'go back to a snapshot'
id=$(screen_print | grep -Eo 'P-[0-9]+  rollback' | cut -d ' ' -f 1)
screen_close
review "$id"
holds "$view" 'ALL DATA .* IS LOST' "the review"
refused 3 "an approval that is not typed" approve_reviewed "$id"
decide committed
until_true 60 "web1 runs again" answers_ssh web1
same "$(on web1 cat /srv/orders)" 'one order' "the file"

say "p in a review adds the snapshot, unless the node refuses it"
propose_steps '{file: /etc/motd, content: Hello, hosts: [web1, store1]}'
screen_open again max
screen_wait operator
keys 6 Home a
screen_wait 'p:? snapshot'
on node2 pct set 101 --mp0 /tank/films,mp=/films
keys p
screen_wait 'bind mount'
proposal_is "$id" proposed
on node2 pct set 101 --delete mp0
keys Escape
screen_wait 'p:? snapshot'
keys p
screen_wait 'take a snapshot of the guest 101'
screen_close
proposal_is "$id" withdrawn
id=P-$((${id#P-} + 1))
decide committed
holds "$(backups)" "from before $id, expires on" "the list of backups"

say "the snapshot expires on the node that has the guest by then"
on node2 pct snapshot 101 opsdeck-P-1-mine
on node2 pct migrate 101 node1 --restart 1 >/dev/null
sed -i '2s/.*/1/' "$pve"/etc/priv/opsdeck-snapshots/*
on node1 rm -f /var/lib/opsdeck-host/last-expiry
sweep
until_true 60 "the expiry" has_snapshots "$kept opsdeck-P-1-mine"
change committed . "{guest: web1, do: discard, name: $kept}"
has_snapshots opsdeck-P-1-mine

say "a backup now"
change committed 'made local:backup/vzdump-lxc-101' '{guest: web1, do: backup}'
review_refuses "one of local" '{guest: web1, do: backup, storage: tank}'

say "two guests join a job, and leave it again if the change fails"
both='{guest: 102, do: schedule, host: node2}, {guest: 200, do: schedule, host: node2}'
change rolled-back 'out of the job again' "$both, {command: [/usr/bin/false], host: node2}"
holds "$(<"$pve/etc/jobs.cfg")" 'vmid 100,101$' "the job"
change committed . "$both"
sweep
holds "$(<"$pve/etc/jobs.cfg")" 'vmid 100,101,102,200$' "the job"
lacks "$(deck max status)" 'no job|jobs.cfg' "the findings"
holds "$(finding node1 files) $(finding node2 files)" '^ok .* ok ' "the watched files"

say "a larger disk"
review_refuses 'can only grow' '{guest: web1, do: resize, size: 4G}'
review_refuses 'MiB free' '{guest: web1, do: resize, size: 400G}'
touch "$pve/101.broken"
change rolled-back 'has not grown' '{guest: web1, do: resize}'
rm "$pve/101.broken"
change committed 'rootfs now has 10 GiB' '{guest: web1, do: resize, disk: /}'
