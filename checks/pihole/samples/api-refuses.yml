about: Pi-hole 6, whose API asks for a password
origin: written                                   # the Pi-hole v6 API, 401 Unauthorized
now: 2026-11-22T01:00:00Z
samples:
  status:
    exit: 0
    stdout: |
        [✓] FTL is listening on port 53
           [✓] UDP (IPv4)
           [✓] TCP (IPv4)

        [✓] Pi-hole blocking is enabled
  summary: {exit: 0, stdout: '{"error":{"key":"unauthorized","message":"Unauthorized","hint":null},"took":3.1e-05}'}
  messages: {exit: 0, stdout: '{"error":{"key":"unauthorized","message":"Unauthorized","hint":null},"took":2.9e-05}'}
  gravity: {exit: 0, stdout: "1795200000\n"}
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
