about: a certificate for 45 days is not yet due for renewal
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pveproxy-ssl.pem", "notbefore": 1792825200, "notafter": 1796713200}]
