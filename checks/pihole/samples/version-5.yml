about: Pi-hole 5, which has no `pihole api`
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    status: absent
  messages:
    status: absent
  gravity:
    exit: 0
    stdout: |
      1795320000
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream NOERROR
  network:
    exit: 0
    stdout: |
      network answers
