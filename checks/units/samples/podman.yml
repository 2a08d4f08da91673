about: health checks of podman failed
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  units: |
    cron.service
samples:
  services:
    exit: 0
    stdout: |
      cron.service loaded active running cron
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e.service loaded failed failed 7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c
      7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c1e-startup-5be0a1.service loaded failed failed 7c1e7c1e7c1e7c1e7c1e7c1e7c1e7c
  shown:
    status: absent
  container:
    status: absent
