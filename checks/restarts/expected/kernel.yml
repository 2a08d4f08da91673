state: ok
summary: "a reboot is needed; 1 suggestion"
items:
- name: reboot
  state: suggestion
  text: "needed for the new kernel 6.1.0-40-amd64 (running: 6.1.0-38-amd64), the new CPU microcode, updated packages"
host_columns:
  reboot: needed
metrics:
  services: 0.0
