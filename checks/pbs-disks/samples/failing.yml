about: one disk failing, one worn, one without health
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  disks:
    exit: 0
    stdout: |
      [{"name": "sda", "devpath": "/dev/sda", "status": "failed", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "hdd"}, {"name": "sdb", "devpath": "/dev/sdb", "status": "unknown", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "hdd"}, {"name": "nvme0n1", "devpath": "/dev/nvme0n1", "status": "passed", "used": "zfs", "gpt": true, "size": 4000000000000, "model": "Disk 4T", "disk-type": "hdd", "wearout": 4.0}]
