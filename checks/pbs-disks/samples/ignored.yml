about: a virtual disk, which has no health to report, is ignored
origin: written
now: '2026-11-22T01:00:00Z'
params:
  pbs_disks_ignore: [vda]
samples:
  disks:
    exit: 0
    stdout: |
      [{"name": "sda", "devpath": "/dev/sda", "status": "passed", "used": "zfs", "gpt": true, "size": 480103981056, "model": "Disk 1", "disk-type": "hdd"}, {"name": "sdb", "devpath": "/dev/sdb", "status": "passed", "used": "zfs", "gpt": true, "size": 480103981056, "model": "Disk 2", "disk-type": "ssd", "wearout": 97.0}, {"name": "vda", "devpath": "/dev/vda", "status": "unknown", "used": "unused", "gpt": false, "size": 34359738368, "model": "Virtio", "disk-type": "unknown"}]
