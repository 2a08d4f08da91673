about: the node has not renewed its own certificate
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  info:
    exit: 0
    stdout: |
      [{"filename": "pve-ssl.pem", "notbefore": 1734850800, "notafter": 1796194800}]
