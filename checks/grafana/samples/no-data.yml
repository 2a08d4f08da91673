about: two rules get no data, and one of them treats that as normal
origin: written
now: '2026-11-22T06:20:00Z'
params:
  grafana_curl_config: /etc/grafana.curl
samples:
  health:
    exit: 0
    stdout: |
      {"database": "ok"}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  rules:
    exit: 0
    stdout: |
      {"status": "success", "data": {"groups": [{"file": "Hosts", "rules": [{"name": "Disk", "state": "inactive", "health": "nodata", "labels": {"severity": "critical"}, "alerts": [{"state": "NoData", "labels": {"severity": "critical"}}]}, {"name": "Errors", "state": "inactive", "health": "nodata", "labels": {"severity": "critical"}, "alerts": [{"state": "Normal (NoData)", "labels": {"severity": "critical"}}]}]}]}}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
