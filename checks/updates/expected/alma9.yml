state: warn
summary: "1 security update is not installed"
items:
  - name: "openssl-libs-1:3.0.7-28.el9_4.x86_64"
    state: warn
    text: security update
metrics:
  updates: 2.0
  security: 1.0
valid_until: "2026-11-28T22:26:41Z"
host_columns: {updates: 2, security: 1}
