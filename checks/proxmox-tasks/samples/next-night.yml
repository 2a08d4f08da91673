about: a backup job failed, and succeeded a day later
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      [{"type": "vzdump", "id": "", "node": "pve1", "starttime": 1795327202, "endtime": 1795327902, "status": "OK"},
       {"type": "vzdump", "id": "", "node": "pve1", "starttime": 1795240806, "endtime": 1795241506, "status": "job errors"}]
