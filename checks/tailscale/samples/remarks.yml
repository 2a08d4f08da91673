about: remarks that are no faults, and a relay less than a millisecond away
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
        "Some peers are advertising routes but --accept-routes is false",
        "An update from version 1.90.1 to 1.92.0 is available."
       ]
      }
  netcheck:
    exit: 0
    stdout: "Report:\n\t* UDP: true\n\t* DERP latency:\n\t\t- own: 400µs   (Home)\n"
