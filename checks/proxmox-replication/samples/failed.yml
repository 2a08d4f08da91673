about: every way in which a job can be behind
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  jobs:
    exit: 0
    stdout: |
      [{"id": "101-0", "guest": 101, "jobnum": "0", "type": "local", "target": "pve2", "source": "pve1", "schedule": "*/15", "fail_count": 5, "last_sync": 1795308300, "next_sync": 1795309200, "last_try": 1795308300, "duration": 4.1, "error": "command 'zfs send' failed: exit code 1"}, {"id": "102-0", "guest": 102, "jobnum": "0", "type": "local", "target": "pve2", "source": "pve1", "schedule": "*/15", "fail_count": 1, "last_sync": 1795308300, "next_sync": 1795309200, "last_try": 1795308300, "duration": 4.1, "error": "no tunnel"}, {"id": "103-0", "guest": 103, "jobnum": "0", "type": "local", "target": "pve2", "source": "pve1", "schedule": "*/15", "fail_count": 0, "last_sync": 1795100000, "next_sync": 1795100900, "last_try": 1795100000, "duration": 4.1}, {"id": "104-0", "guest": 104, "jobnum": "0", "type": "local", "target": "pve2", "source": "pve1", "schedule": "*/15", "fail_count": 0, "last_sync": 0, "next_sync": 1795309200, "last_try": 1795308300, "duration": 4.1}, {"id": "105-0", "guest": 105, "jobnum": "0", "type": "local", "target": "pve2", "source": "pve1", "schedule": "*/15", "fail_count": 0, "last_sync": 1795308300, "next_sync": 1795309200, "last_try": 1795308300, "duration": 4.1, "disable": 1}]
