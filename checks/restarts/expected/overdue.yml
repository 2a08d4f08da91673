state: warn
summary: "reboot: needed for the new kernel 6.1.0-40-amd64 (running: 6.1.0-38-amd64), the new CPU microcode, updated packages"
items:
- name: reboot
  state: warn
  text: "needed for the new kernel 6.1.0-40-amd64 (running: 6.1.0-38-amd64), the new CPU microcode, updated packages"
