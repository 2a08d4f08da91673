state: warn
summary: "1 security update is not installed"
items:
  - {name: "openssl-libs-1:3.0.7-28.el9_4.x86_64", state: "warn", text: "security update, install it by hand"}
  - {name: "kernel.x86_64", state: "ok", text: "install it by hand"}
  - {name: "openssl-libs.x86_64", state: "ok", text: "install it by hand"}
metrics:
  updates: 2.0
  security: 1.0
valid_until: "2026-11-24T22:26:41Z"
host_columns: {updates: 2}
