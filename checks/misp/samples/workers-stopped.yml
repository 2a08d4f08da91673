about: a queue without workers has no list of them
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  workers:
    exit: 0
    stdout: |
      {"default": {"ok": false, "jobCount": 3}, "email": {"ok": true, "jobCount": 0, "workers": [{"pid": 7, "alive": true, "ok": true}]}, "proc_accessible": true, "controls": 1, "supervisord_status": true}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  version:
    exit: 0
    stdout: |
      {"version": "2.5.1"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
