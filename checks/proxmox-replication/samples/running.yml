about: a first and a weekly sync hang, a late one has started, and two run normally
origin: written
now: '2026-11-22T07:00:00Z'
previous: {jobs: [{name: 303-0, late: true, last: 1794985200}]}
samples:
  jobs:
    exit: 0
    stdout: |
      [{"id": "301-0", "target": "pve2", "fail_count": 0, "last_sync": 0, "last_try": 1795071600, "next_sync": 1795072500, "pid": 4301},
       {"id": "302-0", "target": "pve2", "fail_count": 0, "last_sync": 1794553200, "last_try": 1795158000, "next_sync": 1795762800, "pid": 4302},
       {"id": "303-0", "target": "pve2", "fail_count": 0, "last_sync": 1794985200, "last_try": 1795330740, "next_sync": 1795331640, "pid": 4303},
       {"id": "304-0", "target": "pve2", "fail_count": 0, "last_sync": 0, "last_try": 1795323600, "next_sync": 1795324500, "pid": 4304},
       {"id": "305-0", "target": "pve2", "fail_count": 0, "last_sync": 1794726000, "last_try": 1795330740, "next_sync": 1795935600, "pid": 4305}]
