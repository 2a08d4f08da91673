#!/usr/bin/env bash
# The files in /etc/pve are watched once for the cluster, and corosync runs with what was approved.
# shellcheck source=tests/lab/proxmox.sh
. "$(dirname -- "$0")/proxmox.sh" "$@"

all_hosts=(bastion "${nodes[@]}" store1)
checks=(quorum proxmox-guests files)
conf=/etc/pve/corosync.conf

# edit_corosync VERSION NEW_VERSION LINE: print a step that also adds this line.
edit_corosync() { edit node2 $conf "config_version: $1" "config_version: $2\\n  $3"; }

corosync_has() # VERSION TOKEN
{
	local node
	for node in "${nodes[@]}"; do
		same "$(on "$node" corosync-cmapctl -g totem.config_version runtime.config.totem.token | cut -d = -f 2 | xargs)" \
			"$*" "corosync on $node"
	done
}

files_are() # STATE_OF_NODE1
{
	sweep
	holds "$(finding node1 files)" "^$1" "the files of node1"
	holds "$(finding node2 files)" '^ok' "the files of node2"
}

cluster_up
enrol_hosts
token=$(on node1 corosync-cmapctl -g runtime.config.totem.token | sed 's/.*= //')

say "a change by hand is one finding, with a diff"
on node2 sed -i s/en-us/de/ /etc/pve/datacenter.cfg
files_are drift
holds "$(deck max diff node1 files || true)" 'keyboard: de' "the diff"

say "an edit through the other node is no drift"
change committed commit "$(edit node2 /etc/pve/datacenter.cfg ': de' ': fr')"
files_are ok

say "nor is the loss of the write bits, as without quorum"
on node1 chmod u-w /etc/pve/storage.cfg
files_are ok

say "a line that Proxmox cannot parse is rolled back"
change rolled-back 'finds an error' "$(edit node1 /etc/pve/datacenter.cfg ': fr' ': nonsense')"

say "a broken or outdated corosync.conf is not written"
change rolled-back 'corosync -t. finds an error' "$(edit_corosync 3 4 'interface {')"
change rolled-back 'set it to 4' "$(edit_corosync 3 2 'token: 9000')"
change rolled-back 'only once' "$(edit_corosync 3 4 '# config_version: 99')"
change rolled-back 'nodes or votes' "{host: node2, file: $conf, edit: [
	{old: 'config_version: 3', new: 'config_version: 4'}, {old: 'nodeid: 1', new: 'nodeid: 7'}]}"
corosync_has 3 "$token"

say "an edit reaches all nodes, and so does its revert"
change committed commit "$(edit_corosync 3 4 'token: 9000')"
corosync_has 4 9000
id=$(propose "{revert: $id}")
decide committed
corosync_has 5 "$token"
files_are ok

say "a rollback brings the old settings back"
change rolled-back 'old settings are back' "$(edit_corosync 5 6 'token: 9000')" 'verify: [{command: [/bin/false], host: node2}]'
corosync_has 7 "$token"

say "so does an edit that corosync cannot load"
for number in 1 2; do on node$number ip address add 198.51.100.$number/32 dev lo; done
change committed commit "{host: node2, file: $conf, edit: [{old: 'config_version: 7', new: 'config_version: 8'},
	{old: 'nodeid: 1', new: \"nodeid: 1\\n    ring1_addr: 198.51.100.1\"},
	{old: 'nodeid: 2', new: \"nodeid: 2\\n    ring1_addr: 198.51.100.2\"}]}"
change rolled-back 'does not run with version 9' "{host: node2, file: $conf, edit: [
	{old: 'config_version: 8', new: 'config_version: 9'}, {old: 198.51.100.1, new: 198.51.100.9}]}"
corosync_has 10 "$token"
cluster_is_whole || fail "a vote is missing"

say "done"
