about: a recent event, and an old message about a lasting fault
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: |
      {"queries": {"total": 5120, "percent_blocked": 3}, "gravity": {"domains_being_blocked": 131270, "last_update": 1795244400}}
  messages:
    exit: 0
    stdout: |
      {"messages": [{"type": "RATE_LIMIT", "timestamp": 1795330200, "plain": "192.0.2.77 is rate-limited"}, {"type": "REGEX", "timestamp": 1794553200, "plain": "invalid filter"}]}
  gravity:
    exit: 0
    stdout: |
      1795244400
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
