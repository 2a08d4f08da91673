about: GitLab calls itself ready while any Gitaly shard works
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  readiness:
    exit: 0
    stdout: |
      {"status": "ok", "db_check": [{"status": "ok"}], "gitaly_check": [{"status": "ok", "labels": {"shard": "default"}}, {"status": "failed", "message": "connection refused", "labels": {"shard": "second"}}]}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  liveness:
    exit: 0
    stdout: |
      {"status": "ok"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
