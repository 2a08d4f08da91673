about: MISP.background_jobs is off
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  workers:
    exit: 0
    stdout: |
      ["Background jobs not enabled"]
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  version:
    exit: 0
    stdout: |
      {"version": "2.5.1"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
