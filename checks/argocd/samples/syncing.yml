about: two syncs began a minute ago, so they have no finishedAt
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  k3s:
    exit: 0
    stdout: |
      {"kind": "List", "items": [
      {"metadata": {"name": "new"}, "status": {"health": {"status": "Missing"}, "sync": {"status": "OutOfSync"}, "operationState": {"phase": "Running", "startedAt": "2026-11-22T06:19:00Z", "message": "waiting for a hook"}}},
      {"metadata": {"name": "shop"}, "status": {"health": {"status": "Progressing"}, "sync": {"status": "Synced"}, "operationState": {"phase": "Running", "startedAt": "2026-11-22T06:19:00Z", "message": "waiting for a hook"}}}
      ]}
  admin:
    status: absent
  kubectl:
    status: absent
