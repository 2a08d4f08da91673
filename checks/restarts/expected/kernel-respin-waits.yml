state: ok
summary: a reboot is needed; 1 suggestion
items:
  - name: reboot
    state: suggestion
    text: 'needed for the new kernel 6.12.90+deb13.1-amd64 (running: 6.12.90+deb13-amd64)'
