#!/usr/bin/env bash
# The host crashes at each stage of an upgrade that migrates its data and fails, and in a revert.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

# The host shares our page cache, so make its disks drop what was not synced, as in a power failure. The numbers are
# EXT4_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH.
fault_crash()
{
	same "$(on docker1 stat -c %d /srv /var/lib)" "$(stat -c %r "${disks[@]}")" "the disks to shut down"
	# shellcheck disable=SC2016 # Perl
	on docker1 perl -e 'for (@ARGV) { open $disk, "<", $_ and ioctl $disk, 0x8004587d, $flags = pack "L", 2 or die "$_: $!" }' /srv /var/lib
	on docker1 systemctl poweroff --force --force 2>/dev/null || true
	boot docker1
}

estate_make
keep_logins

use_small_disks
# The lab's storage driver copies the image for each container, and never syncs that copy.
on docker1 sh -ec 'systemctl stop docker.socket docker.service; mv /var/lib/docker/vfs /var; mkdir /var/lib/docker/vfs
	echo /var/vfs /var/lib/docker/vfs none bind >>/etc/fstab; mount /var/lib/docker/vfs; systemctl start docker.service; sync -f /var/lib'

say "a crash at each stage"
at_each_stage crash

say "a crash in the middle of going back to a copy"
change committed "$good" "$up"
start_until 'mv -T*/ledger_data/_data' "$(edit ledger:2 ledger:1)" "$up, data: $(data_sets copy)"
fault_crash
ends rolled-back
same "$(in_app 'wget -qO- 127.0.0.1/volume/table 127.0.0.1/directory/table' | grep -c .)" $((2 * rows + 2)) "the rows of version 2"
say "done"
