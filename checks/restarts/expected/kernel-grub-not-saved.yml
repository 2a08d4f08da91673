state: ok
summary: a reboot is needed; 1 suggestion
items:
  - name: reboot
    state: suggestion
    text: 'needed for the new kernel 6.1.0-10-amd64 (running: 6.1.0-9-amd64)'
