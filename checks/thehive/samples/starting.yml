about: the connectors have not asked their servers yet
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      Ok
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  status:
    exit: 0
    stdout: |
      {"versions": {"TheHive": "4.1.24"}, "connectors": {"cortex": {}, "misp": {"enable": true, "status": "CHECKING"}}, "schemaStatus": []}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
