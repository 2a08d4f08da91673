about: a certificate for 160 hours was not renewed
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pveproxy-ssl.pem", "notbefore": 1794841200, "notafter": 1795417200}]
