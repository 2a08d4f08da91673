about: the backup of a virtual machine has neither a share nor newer data
origin: written
now: '2026-12-25T06:00:00Z'
params:
  opsdeck_guest: {kind: VM, saved: 1798160000, by: PBS, elsewhere: '1'}
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=/srv/shop
      paths=/srv/shop
      virtual=1
      files=40
      oldest=1794938400

      type=data
      name=/mnt/share
      paths=/mnt/share
      disks=server nas
      files=40
      oldest=1794938400

      type=data
      name=/srv/new
      paths=/srv/new
      virtual=1
      files=40
      oldest=1798170000

      type=host
      guest=kvm
