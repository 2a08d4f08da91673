state: warn
summary: "reboot to use the new kernel 6.1.0-40-amd64 (running: 6.1.0-38-amd64); reboot to load the new CPU microcode; updated packages need a reboot"
metrics:
  services: 0.0
host_columns: {reboot: needed}
