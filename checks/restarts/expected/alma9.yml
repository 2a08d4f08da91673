state: warn
summary: "reboot to use the new kernel 5.14.0-427.20.1.el9_4.x86_64 (running: 5.14.0-427.13.1.el9_4.x86_64); updated packages need a reboot"
metrics:
  services: 0.0
