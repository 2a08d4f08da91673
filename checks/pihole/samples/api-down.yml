about: DNS works, but the API does not
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 1
    stderr: |
      Pi-hole's API does not answer
  messages:
    exit: 1
    stderr: |
      Pi-hole's API does not answer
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
