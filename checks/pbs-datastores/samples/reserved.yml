about: nearly all free blocks are reserved for root
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  usage:
    exit: 0
    stdout: |
      [{"store": "tank", "total": 500000000000, "used": 470000000000, "avail": 5000000000}]
