about: a hook has blocked the sync of a healthy application for a day
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  k3s:
    exit: 0
    stdout: |
      {"kind": "List", "items": [
      {"metadata": {"name": "shop"}, "status": {"health": {"status": "Healthy"}, "sync": {"status": "Synced"}, "operationState": {"phase": "Running", "startedAt": "2026-11-21T06:19:00Z", "message": "waiting for a hook"}}}
      ]}
  admin:
    status: absent
  kubectl:
    status: absent
