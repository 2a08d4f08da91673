about: a guest that is gone, and whose backup has a hook script
origin: written
step: {guest: 101, do: restore}
files:
  /etc/pve/nodes/a/lxc/102.conf: ''
commands:
  'opsdeck-guest-restore describe 101 *': |
    backup local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst
    saved 1799505182
    settings 5e
    called shop
    of-node hookscript mp2
    was onboot
    privileged 1
  'opsdeck-guest-restore space 101 *': |
    tank 2048 40000
review: |
  key guest-stays: Rollback: a guest that is only partly restored is removed; a whole one stays
  key space-taken: Data: 101 on a: the restored disks take up to 2048 MiB of the 39 GiB that are free on tank
  note source: the backup is local:backup/vzdump-lxc-101-2027_01_09-14_33_02.tar.zst, of 2027-01-09 14:33 UTC
  note guest-returns: there is no such guest now: shop comes back with its number, addresses and settings
  warn reaches-node: these settings in the backup give the guest a part of the node: hookscript mp2
  warn privileged: it is a privileged container
  note then-started: it starts at boot, so it is started
