about: in a container, only the failure of the kernel's mounts is normal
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
      systemd-journald-audit.socket loaded failed failed systemd-journald-audit.socket
      srv-data.mount loaded failed failed srv-data.mount
  shown:
    status: absent
  container:
    exit: 0
    stdout: |
      lxc
