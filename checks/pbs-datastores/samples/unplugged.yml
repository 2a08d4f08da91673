about: a removable datastore may be away
origin: written
now: '2026-11-22T07:00:00Z'
params:
  proxmox_storage_ignore:
  - usb
samples:
  usage:
    exit: 0
    stdout: |
      [{"store": "tank", "total": 500000000000, "used": 100000000000, "avail": 400000000000},
       {"store": "usb", "mount-status": "notmounted"}]
