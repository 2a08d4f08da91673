about: certificates that expire soon, one that lives for 12 hours, and the last known one of a site that is down
origin: made
now: "2026-12-31T19:16:38Z"
previous:
  certificates:
    - {name: certificate of down.example, ends: 1800000000, warn_from: 1798000000, crit_from: 1799400000}
    - {name: certificate of removed.example, ends: 1800000000, warn_from: 1798000000, crit_from: 1799400000}
samples:
  listeners: {exit: 0, stdout: /run/opsdeck-listeners}
  host:
    exit: 0
    stdout: |
      {"name":"https://down.example/","result":"error","text":"the TLS handshake failed"}
      {"name":"https://shop.example/","scope":"network","url":"https://shop.example:443/"}
      {"name":"https://late.example/","ms":"9","result":"answered","text":"HTTP 200","issuer":"R11","starts":"Oct 20 06:00:00 2026 GMT","ends":"Jan 18 06:00:00 2027 GMT"}
      {"name":"https://late.example/api/","ms":"9","result":"answered","text":"HTTP 200","issuer":"R11","starts":"Oct 20 06:00:00 2026 GMT","ends":"Jan 18 06:00:00 2027 GMT"}
      {"name":"https://short.example/","ms":"9","result":"answered","text":"HTTP 200","issuer":"R11","starts":"Dec 31 10:30:00 2026 GMT","ends":"Dec 31 22:30:00 2026 GMT"}
  bastion:
    exit: 0
    stdout: |
      {"name":"https://shop.example/","ms":"9","result":"answered","text":"HTTP 200","issuer":"R11","starts":"Oct  5 06:00:00 2026 GMT","ends":"Jan  3 06:00:00 2027 GMT"}
reference:
  services: |
    https://down.example/ ok loopback
    https://shop.example/ ok reachable
    https://late.example/ ok loopback
    https://late.example/api/ ok loopback
    https://short.example/ ok loopback
