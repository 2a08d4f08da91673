about: the node's own certificate is not yet due for renewal
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pve-ssl.pem", "notbefore": 1734850800, "notafter": 1796713200}]
