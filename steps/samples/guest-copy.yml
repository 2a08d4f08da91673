about: a copy of a container with a bind mount, beside a job for all guests
origin: written
step: {guest: 101, do: copy}
files:
  /etc/pve/nodes/a/lxc/101.conf: ''
  /etc/pve/lxc/101.conf: |
    hostname: shop
    mp0: tank:101/vm-101-disk-1.raw,mp=/srv/data,backup=1,size=1G
    mp1: tank:101/vm-101-disk-2.raw,mp=/srv/cache,size=1G
    rootfs: tank:101/vm-101-disk-0.raw,size=1G
    unused0: tank:101/vm-101-disk-3.raw
commands:
  'pct status 101': |
    status: running
  'pct config 101': |
    hostname: shop
  'opsdeck-guest-restore describe 101 *': |
    backup local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst
    saved 1799505182
    settings 5e
    called shop
    replaces mp0=tank:101/vm-101-disk-1.raw
    replaces rootfs=tank:101/vm-101-disk-0.raw
    of-node mp2
    unsaved mp1
    for-all nightly:enabled
  'opsdeck-guest-restore space 101 *': |
    tank 2048 40000
review: |
  key copy-removed: Rollback: the copy is removed
  key space-taken: Data: 101 on a: the restored disks take up to 2048 MiB of the 39 GiB that are free on tank
  note source: the backup is local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst, of 2027-01-09 14:33 UTC
  note copy-made: the copy gets a new number and new MAC addresses; it is stopped, does not start at boot, and its interfaces are disconnected
  note copy-lacks: the copy does not get mp1 mp2
  note copy-excluded: the copy is excluded from the backup job nightly
