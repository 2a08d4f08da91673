about: Tailscale is not installed
origin: written
now: '2026-11-22T06:30:00Z'
params:
  tailscale_nodes:
  - nas
  - backup
samples:
  status:
    exit: 127
    stderr: |
      /bin/sh: 1: /usr/bin/tailscale: not found
  netcheck:
    exit: 127
    stderr: |
      /bin/sh: 1: /usr/bin/tailscale: not found
  pings:
    status: absent
