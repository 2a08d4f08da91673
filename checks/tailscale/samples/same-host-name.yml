about: a node is offline while its clone is online
origin: written
now: '2026-11-22T07:00:00Z'
params:
  tailscale_nodes:
  - nas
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
       "Peer": {
        "a": {
         "HostName": "nas",
         "DNSName": "nas-1.net.example.",
         "Online": true
        },
        "b": {
         "HostName": "nas",
         "DNSName": "nas.net.example.",
         "Online": false
        }
       }
      }
  netcheck: {status: absent}
