state: warn
summary: "2 security updates are not installed"
items:
  - {name: "openssl-libs-3.2.4-2.fc42.x86_64", state: "warn", text: "security update, install it by hand"}
  - {name: "vim-minimal-9.1.9-1.fc42.x86_64", state: "warn", text: "security update, install it by hand"}
  - {name: "kernel.x86_64", state: "ok", text: "install it by hand"}
  - {name: "openssl-libs.x86_64", state: "ok", text: "install it by hand"}
metrics:
  updates: 2.0
  security: 2.0
valid_until: "2026-11-24T22:26:41Z"
