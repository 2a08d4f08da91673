state: ok
summary: "6 timers as in the reference"
metrics:
  timers: 6.0
columns:
  systemd-tmpfiles-clean.timer: {last: 1795328134}
