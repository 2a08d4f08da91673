about: a container goes back to a disk that a restore has replaced
origin: written
step: {guest: 101, do: restore, from: 'rootfs=tank:101/vm-101-disk-3.raw'}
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
review: |
  key old-disks-back: Rollback: the guest gets its present disks back
  note now: shop is running
  added new-setting: rootfs tank:101/vm-101-disk-3.raw
  removed old-setting: rootfs tank:101/vm-101-disk-0.raw
  warn data-set-aside: THE GUEST'S PRESENT DATA IS SET ASIDE, as unused disks that stay until you remove them in Proxmox
  note down-for-switch: the guest runs during the restore, and is then shut down and started on the other disks
  note drift-after-restore: its settings stay; files that differ on the other disks will show as drift
