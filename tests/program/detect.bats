#!/usr/bin/env bats
# The scripts that find disks and arrays for the enrolment, with typical output in place of their tools.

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
