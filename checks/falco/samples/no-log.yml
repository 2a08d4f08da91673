about: Falco creates its log only with the first event
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      {"status": "ok"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  events:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/tail: cannot open '/var/log/falco/events.log' for reading: No such file or directory
