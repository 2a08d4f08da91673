state: drift
summary: "1 missing: -docker.service"
metrics:
  failed: 0.0
  flapping: 0.0
diff:
  - "--- refs: units"
  - "-docker.service"
  - "# 3 lines are the same"
valid_until: "2026-12-02T08:00:00Z"
items:
  - {name: docker.service, state: drift, text: not running}
  - {name: cron.service, state: ok, text: running}
  - {name: nginx.service, state: ok, text: running}
  - {name: anacron.service, state: ok, text: running}
  - {name: dbus.service, state: ok, text: running}
