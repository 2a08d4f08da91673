about: fifty notices must not displace a critical event
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      {"status": "ok"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  events:
    exit: 0
    stdout: |
      {"rule": "Notice 0", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 1", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 2", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 3", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 4", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 5", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 6", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 7", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 8", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 9", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 10", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 11", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 12", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 13", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 14", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 15", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 16", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 17", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 18", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 19", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 20", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 21", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 22", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 23", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 24", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 25", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 26", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 27", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 28", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 29", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 30", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 31", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 32", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 33", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 34", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 35", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 36", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 37", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 38", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 39", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 40", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 41", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 42", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 43", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 44", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 45", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 46", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 47", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 48", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Notice 49", "priority": "Notice", "time": "2026-11-22T06:19:00.000000000Z"}
      {"rule": "Write below /usr", "priority": "Critical", "time": "2026-11-22T06:19:00.000000000Z"}
