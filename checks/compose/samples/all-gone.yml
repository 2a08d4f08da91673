about: the only project has vanished, and no change has removed it
origin: written
now: '2026-11-22T06:30:00Z'
previous:
  containers: [{name: shop-db-1, project: shop, state: running}]
samples:
  projects:
    exit: 0
    stdout: '[]'
  containers:
    status: absent
