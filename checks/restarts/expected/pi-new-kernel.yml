state: ok
summary: "a reboot is needed; 1 suggestion"
items:
- name: reboot
  state: suggestion
  text: "needed for the new kernel 6.6.62+rpt-rpi-v7 (running: 6.6.51+rpt-rpi-v7)"
