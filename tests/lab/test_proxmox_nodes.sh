#!/usr/bin/env bash
# One proposal upgrades and reboots a Proxmox cluster, its quorum device, and the bastion, which is a guest of node1.
# corosync never loses its quorum, and all guests come back.
# shellcheck source=tests/lab/proxmox.sh
. "$(dirname -- "$0")/proxmox.sh" "$@"

all_hosts+=(web2) checks+=(units)
guests+=('201 spare node2 qemu-server 0')

# Version 2 of the manager needs a library that replaces another. Version 3 of the common files would cost Proxmox itself.
make_archive()
{
	local host
	mkdir -m 755 "$tmp/archive"
	pack lab-old 1
	pack lab-common 1
	pack pve-manager 1 lab-old
	pack proxmox-ve 1 pve-manager
	pack lab-new 2 '' 'Conflicts: lab-old'
	add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\necho upgrade >>/var/log/events; touch /run/reboot-required'
	pack lab-common 2
	pack pve-manager 2 lab-new
	pack lab-common 3 '' $'Conflicts: proxmox-ve\nPriority: required\nEssential: yes'
	for host in "${nodes[@]}" store1 bastion; do
		tar -C "$tmp" --mode=a+r -cf - archive | on "$host" tar -C /srv -xf -
		on "$host" sh -c 'echo "deb [trusted=yes] file:/srv/archive ./" >/etc/apt/sources.list'
		publish "$host" 1
		on "$host" apt-get -qqy install proxmox-ve lab-common >/dev/null 2>&1 </dev/null
		publish "$host" '[12]'
	done
}
publish() { on "$1" sh -ec "cd /srv/archive; cat index-$2 >Packages; rm -rf /var/lib/apt/lists/*; apt-get -qq update"; } # HOST VERSIONS
version() { on "$1" dpkg-query -W "$2" | cut -f 2; }                                                                     # HOST PACKAGE

# Let a host log each shutdown with the votes that it sees then, and keep its journal.
add_witness()
{
	put_file "$1" /usr/local/bin/witness 0755 <<-'END'
		#!/bin/sh
		echo down $(corosync-quorumtool -s | sed -n 's/^Total votes: *//p') $(corosync-qnetd-tool -l | grep -o 'Node ID') >>/var/log/events
	END
	printf '%s\n' '[Unit]' 'After=pve-guests.service corosync-qnetd.service' '[Service]' Type=oneshot RemainAfterExit=yes \
		ExecStop=/usr/local/bin/witness '[Install]' WantedBy=multi-user.target | put_file "$1" /etc/systemd/system/witness.service
	on "$1" sh -ec 'sed -i s/volatile/persistent/ /etc/systemd/journald.conf.d/lab.conf; systemctl restart systemd-journald
		journalctl --flush; systemctl -q enable --now witness.service'
}
events() { on "$1" cat /var/log/events | sed 's/ Node ID Node ID/ both/' | paste -sd ,; }

has_ended() { [[ $(proposal_state "$id") =~ ^(committed|partial|held|interrupted|rolled-back|outdated)$ ]]; }
begin_change() { prepare_approval && start_approval "$typed"; }
# comes_to STATE: wait for the end of $id, whether or not the approver's session survives.
comes_to()
{
	wait "$approval" || true
	until_true 600 "the end of $id" has_ended
	said=$(deck max proposal show "$id")
	same "$(proposal_state "$id")" "$1" "$id ($said)"
}

start_backup()
{
	touch "$pve/vzdump.slow"
	on node2 systemd-run -q vzdump 101
	until_true 10 "the backup" grep ^lock: "$pve/etc/nodes/node2/lxc/101.conf"
}
end_backup()
{
	rm "$pve/vzdump.slow"
	until_true 10 "the end of the backup" on node2 flock -n /run/vzdump.lock true
}

cluster_up
on node2 qm stop 201
make_archive
for host in "${nodes[@]}" store1 bastion; do add_witness "$host"; done
enrol_hosts
as_options=()
hurry_checks
confirm_guests
as max sh -ec 'echo "{confirm_after: 1s, group_wait: 1s, group_every: 0s, briefing: never}" >notify.yml
	git add notify.yml; git commit -qm "notify: be quick"; git pull -q --rebase bastion main; git push -q bastion main'
accept >/dev/null

say "a review shows what apt removes and what it keeps back"
look_at '{package: all, do: upgrade, host: node1}'
holds "$view" 'apt would remove lab-old' "a node is not upgraded in part"
look_at '{package: all, do: full-upgrade, host: node1}'
holds "$view" 'apt REMOVES lab-old' "a node"
lacks "$view" 'KEPT BACK' "a node"
look_at '{package: all, do: upgrade, host: store1}'
holds "$view" 'KEPT BACK[^:]*: pve-manager' "another host"
look_at '{package: pve-manager, do: upgrade, host: node1}'
holds "$view" 'to allow that, use do: full-upgrade' "a single package"
publish node1 '*'
for step in 'all, do: full-upgrade' 'lab-common, do: install' 'proxmox-ve, do: remove'; do
	look_at "{package: $step, host: node1}"
	holds "$view" 'apt would remove proxmox-ve' "Proxmox itself is protected"
done
publish node1 '[12]'

say "nothing is done to a node during a backup"
start_backup
for step in 'reboot: now' 'package: all, do: upgrade'; do
	look_at "{$step, host: node2}"
	holds "$view" 'the task vzdump is running' "during a backup"
done
end_backup

say "one proposal upgrades and reboots everything, and the server goes on after each of its own reboots"
since=$(date +%s) order='hosts: [node1, store1, bastion, node2]'
look_at "{package: all, do: full-upgrade, $order}, {reboot: if-needed, $order}" 'verify: [{command: [/bin/true], host: node1}]'
holds "$view" 'node1, then store1, then bastion, then node2' "the order"
begin_change
comes_to committed
for node in "${nodes[@]}"; do
	same "$(events "$node")" 'upgrade,down 3' "what happened on $node"
	same "$(version "$node" pve-manager)" 2 "the manager on $node"
	lacks "$(on "$node" journalctl -u corosync -o cat --since "@$since")" 'non-primary component' "corosync on $node"
	lacks "$(on "$node" find /etc/systemd)" opsdeck-guests "what is left on $node"
done
same "$(events store1)" 'upgrade,down both' "what happened on store1"
same "$(events bastion)" 'down,upgrade,down' "what happened on the bastion"
for host in web1 web2; do answers_ssh $host || fail "$host is not back"; done
same "$(cd "$pve/running" && echo *)" '100 101 102 200' "the guests that run"
holds "$(ops_git log -1 --format=%B main)" "^Proposal: $id\$" "the commit"

say "a reboot waits for a backup that has just begun, and raises no alarm"
touch "$pve/vzdump.slow" "$pve/200.broken"
on node2 rm /var/log/vzdump/lxc-101.log
put_file node2 /usr/local/bin/back-up 0755 <<<$'#!/bin/sh\nsystemd-run -q vzdump 101\nuntil grep -q ^lock: /etc/pve/lxc/101.conf; do sleep 0.1; done'
put_file node2 /etc/systemd/system/corosync.service.d/wait.conf <<-'END'
	[Service]
	TimeoutStartSec=infinity
	ExecStartPre=/bin/sh -c 'until [ -e /run/lab/pve/go ]; do sleep 0.2; done'
END
look_at '{command: [/usr/local/bin/back-up], host: node2}, {reboot: now, hosts: [node2, store1]}'
begin_change
until_true 60 "the reboot step waits" on node2 pgrep -fx 'sleep 2'
rm "$pve/vzdump.slow"
until_true 60 "node2 is away" has_votes node1 2
for _ in 1 2 3; do sweep; done
holds "$(finding node1 quorum)" ^warn "the quorum meanwhile"
touch "$pve/go"

say "a guest that does not start again stops the change"
comes_to held
holds "$said" '200 pbx: stopped' "the reason"
holds "$view" 'all guests and services must pass their checks as before' "what is compared"
on node2 grep -q Finished /var/log/vzdump/lxc-101.log || fail "the backup was cut short"
same "$(events store1)" 'upgrade,down both' "the next host"
until_true 60 "the alarm" was_sent "$id has failed"
lacks "$(was_sent .)" 'votes|not connected|offline|web[12]' "the messages"
deck max proposal approve "$id" --keep -m "It is not needed." >/dev/null

say "a server that an operator has stopped during another host's reboot starts no further wave"
rm "$pve/go"
look_at '{reboot: now, hosts: [node2, store1]}'
begin_change
until_true 60 "node2 is away" has_votes node1 2
on bastion systemctl restart opsdeck.service
touch "$pve/go"
comes_to partial
holds "$said" 'the server stopped before the next wave' "the reason"

say "after its own reboot, the server does only what is still as it was approved"
on bastion sh -c "echo 'sed -i /web1/d /var/lib/opsdeck/state/known_hosts' >>/usr/local/bin/witness"
look_at '{reboot: now, host: bastion}, {file: /etc/motd, content: new, hosts: [web2, web1]}'
begin_change
comes_to partial
holds "$said" 'web1 has another host key' "the approval still binds"
say "done"
