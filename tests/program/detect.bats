#!/usr/bin/env bats
# The scripts that find disks, arrays and resolvers for the enrolment, with typical output in place of their tools.

load ../tools/case.sh

# finds CHECK OUTPUT...: print the items that its script reports, on one line.
finds()
{
	script=$(sed "/|| exit 0$/d; s|/proc/mdstat|$tmp/output|; s|/sys/class|$tmp|" "$src/checks/$1/detect.sh")
	shift
	printf '%s\n' "$@" >"$tmp/output"
	{
		cat "$src/src/host/survey.sh"
		for tool in findmnt smartctl as_account; do echo "$tool() { cat $tmp/output; }"; done
		printf '%s\n' "$script"
	} | sh | sed -n 's/^opsdeck:item //p' | paste -sd ,
}

setup()
{
	start_case
}

@test "btrfs finds each file system once" {
	is "$(finds btrfs '/dev/sda2[/@home] /home' '/dev/sda2[/@] /' '/dev/sdb /srv')" 'btrfs /,btrfs /srv'
}

@test "mdraid finds the arrays" {
	is "$(finds mdraid 'Personalities : [raid1]' 'md0 : active raid1 sda1[0]' 'unused devices: <none>')" 'md_arrays md0'
}

@test "smart finds the disks" {
	is "$(finds smart '/dev/sda -d scsi # /dev/sda' '/dev/bus/0 -d megaraid,0' '# scan failed')" 'disks /dev/sda'
}

@test "ups finds the devices" {
	is "$(finds ups 'Init SSL without certificate database' rack)" 'ups rack'
}

@test "nvme finds the controllers" {
	is "$(finds nvme)" ''
	mkdir -p "$tmp/nvme/nvme0"
	is "$(finds nvme)" 'nvme /dev/nvme0'
}

# asked_of STATUS: print what is asked of a resolver that gives every question this status, and no record.
asked_of()
{
	echo 'nameserver 192.0.2.53' >"$tmp/resolv.conf"
	{
		cat "$src/src/host/survey.sh"
		echo "ss() { true; }; dig() { echo ';; ->>HEADER<<- opcode: QUERY, status: $1, id: 50826'; }"
		sed "s|/usr/bin/dig|/bin/sh|; s|/etc/|$tmp/|g" "$src/checks/dns-resolvers/detect.sh"
	} | sh 2>/dev/null | sed -n 's/^opsdeck:item .* query=//p'
}

@test "a resolver for local names is not asked for the Internet's, but a failing one is" {
	is "$(asked_of NXDOMAIN)" 'invalid status=NXDOMAIN'
	is "$(asked_of SERVFAIL)" '. type=NS'
}
