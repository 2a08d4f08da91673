about: the disks of guests on ZFS, Ceph and DRBD come and go
origin: written
now: '2026-11-22T06:20:00Z'
reference:
  block-devices: |
    Disk_4T SN1 4000787030016
samples:
  lsblk:
    exit: 0
    stdout: |
      {"blockdevices": [
      {"name": "sda", "type": "disk", "size": 4000787030016, "model": "Disk 4T", "serial": "SN1"},
      {"name": "zd16", "type": "disk", "size": 34359738368, "model": null, "serial": null},
      {"name": "rbd0", "type": "disk", "size": 34359738368, "model": null, "serial": null},
      {"name": "drbd1000", "type": "disk", "size": 34359738368, "model": null, "serial": null}
      ]}
