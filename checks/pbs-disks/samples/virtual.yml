about: a virtual server with one real disk, whose life counts down from 200
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  disks:
    exit: 0
    stdout: |
      [{"name": "sda", "vendor": "QEMU", "model": "QEMU_HARDDISK", "status": "unknown", "wearout": null},
       {"name": "vda", "status": "unknown", "wearout": null},
       {"name": "sdb", "status": "passed", "wearout": 200.0}]
