about: a security update is more than a remark
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  status:
    exit: 0
    stdout: |
      {
       "BackendState": "Running",
       "Self": {
        "HostName": "gate",
        "DNSName": "gate.net.example.",
        "Online": true
       },
       "Health": [
        "A security update from version 1.90.1 to 1.92.0 is available."
       ]
      }
  netcheck: {status: absent}
