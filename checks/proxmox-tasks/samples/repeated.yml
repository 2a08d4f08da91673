about: an hourly snapshot keeps failing, and somebody has mistyped a command twice
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      [{"type": "vzsnapshot", "id": "103", "endtime": 1795308000, "status": "snapshot feature is not available"},
       {"type": "vzsnapshot", "id": "103", "endtime": 1795304400, "status": "snapshot feature is not available"},
       {"type": "pull_file", "id": "101", "endtime": 1795308060, "status": "failed to open /nothing"},
       {"type": "pull_file", "id": "101", "endtime": 1795308000, "status": "failed to open /nothing"},
       {"type": "pull_file", "id": "101", "endtime": 1795300060, "status": "OK"},
       {"type": "pull_file", "id": "101", "endtime": 1790000000, "status": "failed to open /nothing"}]
