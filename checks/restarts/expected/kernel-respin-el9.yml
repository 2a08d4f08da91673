state: ok
summary: a reboot is needed; 1 suggestion
items:
  - name: reboot
    state: suggestion
    text: 'needed for the new kernel 5.14.0-427.13.1.el9_4.x86_64 (running: 5.14.0-427.el9.x86_64)'
