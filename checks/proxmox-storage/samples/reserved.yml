about: nearly all free blocks are reserved; an iSCSI target has no size
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  storage:
    exit: 0
    stdout: |
      [{"storage": "pbs", "enabled": 1, "active": 1, "total": 500000000000, "used": 470000000000, "avail": 5000000000},
       {"storage": "san", "enabled": 1, "active": 1, "total": 0, "used": 0, "avail": 0}]
