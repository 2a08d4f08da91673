about: a running container gets the disks of its backup
origin: written
step: {guest: 101, do: restore}
files:
  /etc/pve/nodes/a/lxc/101.conf: ''
  /etc/pve/lxc/101.conf: |
    hostname: shop
    mp0: tank:101/vm-101-disk-1.raw,mp=/srv/data,backup=1,size=1G
    mp1: tank:101/vm-101-disk-2.raw,mp=/srv/cache,size=1G
    rootfs: tank:101/vm-101-disk-0.raw,size=1G
    unused0: tank:101/vm-101-disk-3.raw
  /etc/pve/jobs.cfg: |
    vzdump: nightly
      all 1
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
    untouched mp1
  'opsdeck-guest-restore space 101 *': |
    tank 2048 40000
review: |
  key old-disks-back: Rollback: the guest gets its present disks back
  key space-taken: Data: 101 on a: the restored disks take up to 2048 MiB of the 39 GiB that are free on tank
  note now: shop is running
  note source: the backup is local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst, of 2027-01-09 14:33 UTC
  warn disks-stay: the backup lacks mp1, which the guest keeps as it is
  removed old-setting: mp0 tank:101/vm-101-disk-1.raw
  removed old-setting: rootfs tank:101/vm-101-disk-0.raw
  warn data-set-aside: THE GUEST'S PRESENT DATA IS SET ASIDE, as unused disks that stay until you remove them in Proxmox
  note down-for-switch: the guest runs during the restore, and is then shut down and started on the other disks
  note drift-after-restore: its settings stay; files that differ on the other disks will show as drift
