about: before version 1.21, the metrics address has no /healthz
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      404 page not found

      {"errormsg": null, "exitcode": 0, "http_code": 404, "time_total": 0.01}
  metrics:
    exit: 0
    stdout: |
      anubis_challenges_issued 4
