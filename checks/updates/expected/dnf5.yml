state: warn
summary: "2 security updates are not installed"
items:
  - name: openssl-libs-3.2.4-2.fc42.x86_64
    state: warn
    text: security update
  - name: vim-minimal-9.1.9-1.fc42.x86_64
    state: warn
    text: security update
metrics:
  updates: 2.0
  security: 2.0
valid_until: "2026-11-28T22:26:41Z"
