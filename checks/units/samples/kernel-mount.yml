about: outside a container, a kernel mount must not fail
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  units: |
    cron.service
samples:
  failed:
    exit: 0
    stdout: |
      sys-kernel-debug.mount loaded failed failed sys-kernel-debug.mount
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
