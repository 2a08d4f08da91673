state: crit
summary: "2 security updates are not installed; 1 other update is not installed"
items:
  - name: curl
    state: warn
    text: security update
  - name: libcurl4
    state: warn
    text: security update
metrics:
  updates: 3.0
  security: 2.0
valid_until: "2026-11-28T22:26:41Z"
