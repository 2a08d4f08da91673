about: the newest backup is of another guest with the same number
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
    stranger 1
review: |
  opsdeck: a:101: the newest backup is of shop, another guest that has had this number: if you mean it, set 'from' to local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst
