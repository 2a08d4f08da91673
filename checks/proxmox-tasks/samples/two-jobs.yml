about: one backup job failed, and another succeeded later
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      [{"type": "vzdump", "id": "", "node": "pve1", "starttime": 1795323600, "endtime": 1795324300, "status": "OK"},
       {"type": "vzdump", "id": "", "node": "pve1", "starttime": 1795312800, "endtime": 1795313500, "status": "job errors"}]
