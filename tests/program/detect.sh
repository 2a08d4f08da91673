#!/bin/sh
# The scripts that find disks and arrays for the enrolment, with typical output in place of their tools.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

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

is "$(finds btrfs '/dev/sda2[/@home] /home' '/dev/sda2[/@] /' '/dev/sdb /srv')" 'btrfs /,btrfs /srv'
is "$(finds mdraid 'Personalities : [raid1]' 'md0 : active raid1 sda1[0]' 'unused devices: <none>')" 'md_arrays md0'
is "$(finds smart '/dev/sda -d scsi # /dev/sda' '/dev/bus/0 -d megaraid,0' '# scan failed')" 'disks /dev/sda'
is "$(finds ups 'Init SSL without certificate database' rack)" 'ups rack'
is "$(finds nvme)" ''
mkdir -p "$tmp/nvme/nvme0"
is "$(finds nvme)" 'nvme /dev/nvme0'
