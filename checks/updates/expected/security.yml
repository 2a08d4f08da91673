state: ok
summary: "3 updates available, 2 for security: curl, libcurl4, tzdata"
items:
  - {name: "curl", state: "ok", text: "security update"}
  - {name: "libcurl4", state: "ok", text: "security update"}
  - {name: "tzdata", state: "ok", text: ""}
metrics:
  updates: 3.0
  security: 2.0
valid_until: "2026-11-24T22:26:41Z"
host_columns: {updates: 3}
