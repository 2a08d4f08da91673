state: ok
summary: a reboot is needed; 1 suggestion
items:
  - name: reboot
    state: suggestion
    text: 'needed for the new kernel 6.8.12-15-pve (running: 6.8.12-9-pve)'
