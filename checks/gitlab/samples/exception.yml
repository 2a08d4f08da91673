about: a probe has raised an exception
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  readiness:
    exit: 0
    stdout: |
      {"status": "failed", "message": "Redis::CannotConnectError : connection refused"}
      {"errormsg": null, "exitcode": 0, "http_code": 500, "time_total": 0.01}
  liveness:
    exit: 0
    stdout: |
      {"status": "ok"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
