about: a certificate for 160 hours is not yet due for renewal
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pveproxy-ssl.pem", "notbefore": 1795100400, "notafter": 1795676400}]
