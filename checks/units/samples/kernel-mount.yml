about: outside a container, a kernel mount must not fail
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
      sys-kernel-debug.mount loaded failed failed sys-kernel-debug.mount
  shown:
    status: absent
  container:
    status: absent
