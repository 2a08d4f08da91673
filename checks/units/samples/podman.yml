about: health checks of podman failed
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  units: |
    cron.service
samples:
  failed:
    exit: 0
    stdout: |
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e.service loaded failed failed 7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e-startup-5be0a1.service loaded failed failed 7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c
  services:
    exit: 0
    stdout: |
      cron.service loaded active running cron
  shown:
    status: absent
  masked:
    status: absent
  system:
    exit: 1
    stdout: |
      degraded
  container:
    status: absent
