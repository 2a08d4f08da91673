about: the timers of podman's health checks are left out
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  timers: |
    fstrim.timer fstrim.service
samples:
  timers:
    exit: 0
    stdout: |
      [{"unit": "fstrim.timer", "activates": "fstrim.service"},
       {"unit": "7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e.timer", "activates": "7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e.service"},
       {"unit": "7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e-41d07be2a95c3f8.timer", "activates": "7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e-41d07be2a95c3f8.service"}]
  units:
    exit: 0
    stdout: |
      fstrim.timer loaded active waiting -
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e.timer loaded active waiting -
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e-41d07be2a95c3f8.timer loaded active waiting -
