state: warn
summary: "1 security update is not installed"
items:
  - {name: "openSUSE-2026-311", state: "warn", text: "security update, install it by hand"}
  - {name: "curl", state: "ok", text: "install it by hand"}
  - {name: "vim", state: "ok", text: "install it by hand"}
metrics:
  updates: 2.0
  security: 1.0
valid_until: "2026-11-24T22:26:41Z"
