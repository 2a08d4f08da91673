about: rules fire despite an error, while they recover, and with a computed severity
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
      {"status": "success", "data": {"groups": [{"file": "Hosts", "rules": [{"name": "Disk", "state": "firing", "health": "error", "labels": {"severity": "critical"}, "alerts": [{"state": "Alerting (Error)", "labels": {"severity": "critical"}}], "lastError": "timeout"}, {"name": "Load", "state": "recovering", "health": "ok", "labels": {"severity": "critical"}, "alerts": [{"state": "Recovering", "labels": {"severity": "critical"}}]}, {"name": "Heat", "state": "firing", "health": "ok", "labels": {"severity": "{{ $labels.level }}"}, "alerts": [{"state": "Alerting", "labels": {"severity": "critical"}}]}]}]}}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
