state: crit
summary: "2 security updates are not installed; 1 other update is not installed"
items:
  - {name: "curl", state: "warn", text: "security update"}
  - {name: "libcurl4", state: "warn", text: "security update"}
  - {name: "tzdata", state: "ok", text: ""}
metrics:
  updates: 3.0
  security: 2.0
valid_until: "2026-11-24T22:26:41Z"
