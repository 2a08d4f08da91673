about: Pi-hole 6 with FTL stopped; pihole status exits with 0 all the same
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  status:
    exit: 0
    stdout: "  [✗] DNS service is NOT running\n"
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
      1795320000
  peers:
    status: absent
