#!/usr/bin/env bats
# opsdeck-pvesh asks Proxmox again only if the answer may have changed. The status files are as Proxmox VE 8.4 and 9 write them.

load ../tools/case.sh

# statistics STATE [AGE]: let pvestatd report container 100.
statistics()
{
	local time=$(($(date +%s) - ${2:-0}))
	echo "pve2.3-vm/100:$((904 + RANDOM)):bastion:$1:0:$time:2:0.002:1073741824:$RANDOM:12884901888:331972608:0:0:0:0"
	echo "pve2-node/node1:10146::$time:9.39:2:1:0:25273536512:4239261696:0:0:270553174016:27081199616:0:0"
} >etc/pve/.rrd

# The stand-in for pvesh answers with the number of its calls.
answers() { is "$(perl helper "$1")" "$2"; } # PATH NUMBER

setup()
{
	start_case
	cd "$tmp"
	mkdir -p etc/pve/ha run usr/bin var/log/pve/tasks
	sed -E "1d; s#/(etc|run|usr|var)/#$tmp/\1/#g" "$src"/src/host/{opsdeck-pvesh,guests/records}.pl >helper
	printf '#!/bin/sh\necho >>calls; wc -l <calls; test ! -e broken\n' >usr/bin/pvesh
	chmod +x usr/bin/pvesh
	echo '{"nodename": "node1", "cluster": { "quorate": 1 }}' >etc/pve/.members
	echo '"100": { "node": "node1", "type": "lxc", "version": 4 },' >etc/pve/.vmlist
	statistics running
	guests=/nodes/localhost/lxc
}

@test "the guests are asked for again after any change" {
	answers "$guests" 1
	statistics running
	answers "$guests" 1
	statistics stopped
	answers "$guests" 2
	sed -i s/4/5/ etc/pve/.vmlist
	answers "$guests" 3
	echo UPID >var/log/pve/tasks/active
	answers "$guests" 4
	sed -i 's/: 1/: 0/' etc/pve/.members
	answers "$guests" 5
	touch -d '16 minutes ago' run/opsdeck-pvesh/*
	answers "$guests" 6
}

@test "nothing is kept of a failure, or while pvestatd hangs" {
	touch broken
	is "$(perl helper /cluster/status || echo "status $?")" 'status 1'
	rm broken
	answers /cluster/status 2
	statistics running 100
	answers /cluster/status 3
	answers /cluster/status 4
}

@test "a pipe in place of the list of tasks does not block it" {
	mkfifo var/log/pve/tasks/active
	answers /nodes/localhost/tasks 1
}

@test "the jobs and the HA manager are asked for when their files say something else" {
	answers /cluster/backup 1
	echo 'vzdump: nightly' >etc/pve/jobs.cfg
	answers /cluster/backup 2
	echo "{\"master_node\": \"node1\", \"timestamp\": $(date +%s)}" >etc/pve/ha/manager_status
	answers /cluster/ha/status/current 3
	echo "{\"timestamp\": $(($(date +%s) - 1)), \"master_node\": \"node1\"}" >etc/pve/ha/manager_status
	answers /cluster/ha/status/current 3
	echo '{"timestamp": 1, "master_node": "node1"}' >etc/pve/ha/manager_status
	answers /cluster/ha/status/current 4
}

@test "the statistics of Proxmox VE 9 are understood too" {
	nine() # STATE
	{
		echo "pve-vm-9.0/100:904:web1:$1:0:$(date +%s):2:0:536870912:0:12884901888:251162624:266:516:0:0:U:42.33:39.94:0.22:0.05:0.36:0.00"
		echo "pve-node-9.0/node1:13812::$(date +%s):43.82:2:1:0:25272467456:4395872256:0:0:270553174016:35657089024:0:0:20876595200:0:99.07:5.05:0.00:2.44:0.00"
	} >etc/pve/.rrd
	nine running
	answers "$guests" 1
	answers "$guests" 1
	nine stopped
	answers "$guests" 2
}

@test "a drill's guest is left out, and a copy needs no backup" {
	mkdir -p etc/pve/priv/opsdeck-copies etc/pve/nodes/node1/lxc
	for copy in 998:copy 999:drill; do
		printf '%s\n' 'node node1' 'type lxc' "purpose ${copy#*:}" 'original 100' 'token t' >"etc/pve/priv/opsdeck-copies/${copy%:*}"
		printf '%s\n' '#opsdeck t' 'onboot: 0' >"etc/pve/nodes/node1/lxc/${copy%:*}.conf"
	done
	printf '#!/bin/sh\necho %s\n' "'"'[{"vmid":100},{"vmid":998},{"vmid":999}]'"'" >usr/bin/pvesh
	answers "$guests" '[{"vmid":100},{"copy_of":"100","vmid":998}]'
	answers /cluster/backup-info/not-backed-up '[{"vmid":100}]'
	sed -i 's/onboot: 0/onboot: 1/' etc/pve/nodes/node1/lxc/998.conf
	answers /cluster/backup-info/not-backed-up '[{"vmid":100},{"vmid":998}]'
}
