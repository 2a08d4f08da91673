about: anubis_url points to Prometheus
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
      # TYPE go_threads gauge
      go_threads 9
