about: a query of the database fails, which /api/status does not show
origin: written
now: '2026-11-22T06:20:00Z'
params:
  cortex_curl_config: /etc/cortex.curl
samples:
  status:
    exit: 0
    stdout: |
      {"versions": {"Cortex": "4.1.0"}}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  alerts:
    exit: 0
    stdout: |
      {"type": "InternalError"}
      {"errormsg": null, "exitcode": 0, "http_code": 500, "time_total": 0.01}
