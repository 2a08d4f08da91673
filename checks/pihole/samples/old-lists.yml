about: Pi-hole 6 with block lists that are a month old
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: |
      {
        "queries": {
          "total": 24980,
          "blocked": 1204,
          "percent_blocked": 4.82,
          "unique_domains": 890,
          "forwarded": 4500,
          "cached": 19276,
          "frequency": 0.3
        },
        "clients": {
          "active": 9,
          "total": 14
        },
        "gravity": {
          "domains_being_blocked": 131270,
          "last_update": 1792628000
        },
        "took": 0.0001
      }
  messages:
    exit: 0
    stdout: |
      {
        "messages": [],
        "took": 0.0002
      }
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
