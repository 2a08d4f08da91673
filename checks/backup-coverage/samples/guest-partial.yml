about: a disk of the virtual machine has backup=0
origin: written
now: '2026-12-25T06:00:00Z'
params:
  opsdeck_guest: {kind: VM, saved: 1798160000, by: PBS, elsewhere: '1', partial: '1'}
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

      type=host
      guest=kvm
