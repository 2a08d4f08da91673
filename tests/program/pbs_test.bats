#!/usr/bin/env bats
# opsdeck-pbs-test, with its paths moved into a directory. Here pvesm is a script that follows the sources of
# pve-storage 9.1.7 and proxmox-backup 3.2.4.

load ../tools/case.sh

result() { ./pbs-test >/dev/null 3>&- && flock var/lib/*/pbs/far,lock ./pbs-test; }
outcome() { result | cut -d ' ' -f 5,6; }
hours_later() { sed -Ei "s/^(\S+ \S+) \S+/\1 $(($(date +%s) - $1 * 3600))/" var/lib/*/pbs/far && outcome; }
fails() { echo "echo \"$2\" >&2; exit 255" >"on-$1"; }

setup()
{
	start_case
	cd "$tmp"
	mkdir -p bin etc/pve/{lxc,qemu-server}
	touch etc/pve/{lxc/101,qemu-server/200}.conf
	printf 'dir: local\n\tpath /a\n\npbs: far\n\tdatastore main\n' >etc/pve/storage.cfg
	sed -E 's#/(etc|var)/#./\1/#g' "$src/src/host/opsdeck-pbs-test.sh" | install /dev/stdin pbs-test
	install /dev/stdin bin/pvesm <<-'END'
		#!/bin/sh
		. "./on-$1"
	END
	cat >listing <<-'END'
		Volid                                  Format  Type      Size VMID
		far:backup/ct/101/2026-12-24T03:00:00Z pbs-ct  backup    9000 101
		far:backup/ct/101/2026-12-25T03:00:00Z pbs-ct  backup       1 101
		far:backup/vm/101/2026-12-25T04:00:00Z pbs-vm  backup    9000 101
		far:backup/vm/200/2026-12-23T03:00:00Z pbs-vm  backup    9000 200
	END
	echo 'cat listing' >on-list
	echo 'echo cipassword: sesame' >on-extractconfig
	PATH=$tmp/bin:$PATH
}

@test "the newest finished backup of the node's guests is restored, and discarded" {
	is "$(result 2>&1 | cut -d ' ' -f 1,6-)" 'far passed far:backup/ct/101/2026-12-24T03:00:00Z'
	is "$(grep -r sesame var)" ''
	fails extractconfig 'Error: connection reset'
	is "$(hours_later 23)" '0 passed'
	is "$(hours_later 24)" '1 failed'
}

@test "a missing or wrong key is reported until a restore succeeds" {
	fails extractconfig "encryption configured ('aa:bb') but no encryption key file found!"
	is "$(outcome)" '1 key'
	fails extractconfig 'Error: missing key - manifest was created with key aa:bb'
	is "$(hours_later 1)" '2 key'
	fails extractconfig "Error: wrong key - manifest's key aa:bb does not match provided key cc:dd"
	is "$(hours_later 1)" '3 key'
	fails list 'far: error fetching datastores - 500'
	is "$(hours_later 1)" '3 key'
	echo 'cat listing' >on-list
	: >on-extractconfig
	is "$(hours_later 1)" '0 passed'
}

@test "a storage that the node does not use is told from one that does not answer" {
	fails list "storage 'far' is not available on node 'node1'"
	is "$(outcome)" '0 unused'
	fails list 'far: error fetching datastores - 500'
	is "$(hours_later 1)" '0 unlisted'
	: >on-list
	is "$(hours_later 1)" '0 unused'
}
