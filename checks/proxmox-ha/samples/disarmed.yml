about: HA was disarmed, and ignores its resources
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: |
      [{"type": "quorum", "status": "OK"},
       {"type": "master", "node": "pve1", "status": "pve1 (active, Sun Nov 22 06:59:58 2026)"},
       {"type": "fencing", "armed-state": "disarmed"},
       {"type": "lrm", "node": "pve1", "status": "pve1 (disarm mode, watchdog released, Sun Nov 22 06:59:58 2026)"},
       {"type": "service", "sid": "vm:101", "node": "pve1", "request_state": "started", "state": "ignore"}]
