about: Anubis prints none of its counters before the first request
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      OK

      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  metrics:
    exit: 0
    stdout: |
      # TYPE go_threads gauge
      go_threads 9
