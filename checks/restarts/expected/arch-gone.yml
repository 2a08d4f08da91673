state: warn
summary: "reboot soon: the modules of the running kernel 6.11.6-arch1-1 were removed"
metrics:
  services: 0.0
host_columns: {reboot: needed}
