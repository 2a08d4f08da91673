#!/usr/bin/env bash
# On a Proxmox cluster that was only enrolled: hosts are matched with their guests, reviews say what goes down, and no
# change stops the bastion or costs the quorum. test_proxmox_nodes.sh upgrades and reboots the nodes.
# shellcheck source=tests/lab/proxmox.sh
. "$(dirname -- "$0")/proxmox.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

guests=('100 bastion node1 lxc 1' '101 web1 node2 lxc 1' '103 store1 node1 lxc 1' '200 pbx node2 qemu-server 0')

table() { deck max get "$1" | tr -s '| \n' ' '; }
problems() { deck max status | tr -s ' ' | grep -E '^\S+ \S+ (unreachable|unknown|warn|crit) ' || true; }
is_reported() { sweep && problems | grep -E "$1"; }
all_is_ok() { sweep && [ -z "$(problems)" ]; }

forbidden() # REASON STEPS
{
	look_at "$2"
	holds "$view" 'cannot be approved' "the verdict on $2"
	prepare_approval
	refused 3 "the approval of $2" approve_reviewed "$id" "$typed"
	holds "$said" "$1" "the refusal"
}

# steal KEY NODE: what a thief gets who asks for a command as root.
steal()
{
	on bastion ssh -n -o BatchMode=yes -o UserKnownHostsFile=/home/max/.ssh/known_hosts -i "/etc/opsdeck/$1" "root@$2" id 2>&1 || true
}

cluster_up
enrol_hosts
hurry_checks

say "the server's keys have no shell on any node"
for key in read apply; do
	for node in "${nodes[@]}"; do holds "$(steal $key "$node")" '^refused' "the $key key on $node"; done
done

say "a guest's backup counts for its host once the match is confirmed"
on node2 vzdump 101 >/dev/null
sweep
holds "$(table tree)" 'node2 .*CT 101 web1 .*not confirmed' "the tree"
lacks "$(table fleet)" 'web1 (now|[0-9]+[sm]) ' "the backup before the confirmation"
confirm_guests
lacks "$(table tree)" 'not confirmed' "the tree"
holds "$(table fleet)" 'web1 (now|[0-9]+[sm]) ' "the backup after it"

say "the match outlasts a new certificate of the cluster's authority"
echo renewed >"$pve/etc/pve-root-ca.pem"
sweep
lacks "$(table tree)" 'not confirmed' "the tree"
holds "$(table fleet)" 'web1 (now|[0-9]+[sm]) ' "the backup"

say "reviews say what goes down, and the bastion is not stopped"
look_at '{reboot: now, host: node2}'
holds "$view" 'going down on node2: (web1, VM 200|VM 200 .pbx., web1)' "the review"
forbidden 'CT 100 on node1 is the bastion' '{guest: 100, do: shutdown, host: node1}'
forbidden 'is the bastion' '{command: [/usr/sbin/pct, stop, "100"], host: node1}'

say "a node does not go down together with the quorum device"
forbidden 'its quorum device and a node at once' '{reboot: now, host: node1}'
holds "$view" 'THE BASTION is among what goes down on node1.*LOSES THE VOTE of: store1' "the review"
forbidden 'its quorum device and a node at once' "{unit: corosync-qnetd.service, do: stop, host: store1},
	{unit: corosync.service, do: restart, host: node2}, {unit: corosync-qnetd.service, do: start, host: store1}"
look_at '{guest: 103, do: reboot, host: node1}'
lacks "$view" 'cannot be approved' "the device alone"

say "the votes are counted again at the approval"
look_at '{unit: corosync-qnetd.service, do: restart, host: store1}'
prepare_approval
machine stop node2
until_true 60 "node1 misses node2" has_votes node1 2
said=$(approve_reviewed "$id" "$typed" 2>&1) || true
holds "$said" 'cannot spare its quorum device now' "an approval just after a node has died"

say "a dead node is one finding with its guests, and the device must stay"
until_true 60 "the outage" is_reported '^node2 .*down with 1 host behind it'
lacks "$(problems)" '^web1|proxmox-' "the findings"
for step in 'guest: 103, do: shutdown, host: node1' 'reboot: now, host: store1' 'package: all, do: upgrade, host: store1' \
	'unit: corosync-qnetd.service, do: restart, host: store1'; do
	forbidden 'cannot spare its quorum device now' "{$step}"
done
look_at '{unit: cron.service, do: restart, host: store1}'
lacks "$view" 'cannot be approved' "another change of the device's host"
has_votes node1 2 || fail "the quorum is lost"
machine start node2
until_true 60 "the cluster recovers" all_is_ok

say "the match follows a migration"
change committed . '{guest: 101, do: migrate, to: node1, host: node2}'
until_true 60 "web1 is back" all_is_ok
lacks "$(table tree)" 'not confirmed' "the tree"

say "a stopped guest is one finding, and p starts it"
on node1 pct shutdown 101
! answers_ssh web1 || fail "web1 still answers"
until_true 60 "the cause" is_reported '^web1 .*CT 101 on node1: stopped'
same "$(problems | wc -l)" 1 "the findings ($(problems))"
screen_open max max
screen_wait 'operator max'
type_text ':host web1'
keys Enter
screen_wait 'CT 101'
keys p
screen_wait 'which is CT 101 on node1'
keys t
id=P-$((${id#P-} + 1))
until_true 60 "the proposal" proposal_is "$id" proposed
screen_close
decide committed
until_true 60 "web1 answers" answers_ssh web1

say "with sudo the nodes get accounts, and the keys leave root with the last of them"
for node in "${nodes[@]}"; do
	holds "$(steal read node1)" '^refused' "the read key"
	on bastion tar -C / -c usr/bin/sudo etc/sudoers etc/sudoers.d/max | on "$node" tar -C / -x
	refused 0 "the enrolment of $node" deck max host enrol "$node" --yes
done
for key in read apply; do holds "$(steal $key node1)" 'Permission denied' "the $key key"; done
until_true 60 "the checks still work" all_is_ok
say "done"
