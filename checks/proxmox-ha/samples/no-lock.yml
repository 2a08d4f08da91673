about: an LRM cannot get its lock, and a guest was deleted
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: |
      [{"type": "quorum", "status": "OK"},
       {"type": "master", "node": "pve1", "status": "pve1 (active, Sun Nov 22 06:59:58 2026)"},
       {"type": "lrm", "node": "pve1", "status": "pve1 (wait_for_agent_lock, watchdog standby, Sun Nov 22 06:59:58 2026)"},
       {"type": "service", "sid": "vm:101", "node": "pve1", "state": "starting", "request_state": "started"},
       {"type": "service", "sid": "vm:102", "node": "pve1", "state": "not found", "request_state": "started"}]
