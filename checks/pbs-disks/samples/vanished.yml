about: a disk has dropped off the bus
origin: written
now: '2026-11-22T01:00:00Z'
previous:
  disks:
    - name: sdx
samples:
  disks:
    exit: 0
    stdout: |
      [{"name": "sda", "devpath": "/dev/sda", "status": "passed", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "hdd"}, {"name": "sdb", "devpath": "/dev/sdb", "status": "passed", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "hdd"}, {"name": "nvme0n1", "devpath": "/dev/nvme0n1", "status": "passed", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "ssd", "wearout": 88.0}]
