about: a certificate for 45 days was not renewed
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pveproxy-ssl.pem", "notbefore": 1792479600, "notafter": 1796367600}]
