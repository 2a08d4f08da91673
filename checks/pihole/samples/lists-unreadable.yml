about: FTL cannot read gravity.db
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: |
      {"queries": {"total": 5120, "percent_blocked": 3}, "gravity": {"domains_being_blocked": -2, "last_update": 0}}
  messages:
    exit: 0
    stdout: |
      {"messages": []}
  gravity:
    exit: 0
    stdout: |
      1795244400
