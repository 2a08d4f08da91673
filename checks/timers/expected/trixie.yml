state: ok
summary: "5 timers as in the reference"
items:
  - name: systemd-tmpfiles-clean.timer
    state: ok
    text: active
metrics:
  timers: 5.0
