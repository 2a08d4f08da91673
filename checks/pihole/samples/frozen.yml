about: "FTL got SIGSTOP"
origin: made
now: "2027-01-01T09:08:59Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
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
      1798794500
  dns:
    exit: 0
    stdout: |
      port 53
      local silent
  network:
    exit: 0
