about: tailscaled reports a problem; written to the type ipnstate.Status
origin: written
now: '2026-11-22T06:30:00Z'
params:
  tailscale_nodes:
  - nas
  - backup
samples:
  status:
    exit: 0
    stdout: |
      {
       "Version": "1.66.4-t5d1b2ed4f-g1a2b3c4d5",
       "TUN": true,
       "BackendState": "Running",
       "HaveNodeKey": true,
       "AuthURL": "",
       "TailscaleIPs": [
        "100.64.0.1"
       ],
       "Self": {
        "ID": "n1CNTRL",
        "PublicKey": "nodekey:0000000000000000000000000000000000000000000000000000000000000001",
        "HostName": "bastion",
        "DNSName": "bastion.tail0000.ts.net.",
        "OS": "linux",
        "UserID": 1,
        "TailscaleIPs": [
         "100.64.0.1",
         "fd7a:115c:a1e0::1"
        ],
        "AllowedIPs": [
         "100.64.0.1/32"
        ],
        "Addrs": [
         "198.51.100.7:41641"
        ],
        "CurAddr": "",
        "Relay": "fra",
        "RxBytes": 1024,
        "TxBytes": 2048,
        "Created": "2025-02-01T10:00:00Z",
        "LastWrite": "0001-01-01T00:00:00Z",
        "LastSeen": "0001-01-01T00:00:00Z",
        "LastHandshake": "0001-01-01T00:00:00Z",
        "Online": true,
        "ExitNode": false,
        "ExitNodeOption": false,
        "Active": false,
        "PeerAPIURL": null,
        "TaildropTarget": 0,
        "NoFileSharingReason": "",
        "InNetworkMap": true,
        "InMagicSock": true,
        "InEngine": false,
        "KeyExpiry": "2027-03-01T10:00:00Z"
       },
       "Health": [
        "Some peers are advertising routes but --accept-routes is false",
        "no connection to the relay server"
       ],
       "MagicDNSSuffix": "tail0000.ts.net",
       "CurrentTailnet": {
        "Name": "home.example",
        "MagicDNSSuffix": "tail0000.ts.net",
        "MagicDNSEnabled": true
       },
       "CertDomains": null,
       "Peer": {
        "nodekey:a": {
         "ID": "n2CNTRL",
         "PublicKey": "nodekey:0000000000000000000000000000000000000000000000000000000000000002",
         "HostName": "nas",
         "DNSName": "nas.tail0000.ts.net.",
         "OS": "linux",
         "UserID": 1,
         "TailscaleIPs": [
          "100.64.0.2",
          "fd7a:115c:a1e0::2"
         ],
         "AllowedIPs": [
          "100.64.0.2/32"
         ],
         "Addrs": [
          "198.51.100.7:41641"
         ],
         "CurAddr": "",
         "Relay": "fra",
         "RxBytes": 1024,
         "TxBytes": 2048,
         "Created": "2025-02-01T10:00:00Z",
         "LastWrite": "0001-01-01T00:00:00Z",
         "LastSeen": "0001-01-01T00:00:00Z",
         "LastHandshake": "0001-01-01T00:00:00Z",
         "Online": true,
         "ExitNode": false,
         "ExitNodeOption": false,
         "Active": false,
         "PeerAPIURL": null,
         "TaildropTarget": 0,
         "NoFileSharingReason": "",
         "InNetworkMap": true,
         "InMagicSock": true,
         "InEngine": false,
         "KeyExpiry": "2027-03-01T10:00:00Z"
        },
        "nodekey:b": {
         "ID": "n3CNTRL",
         "PublicKey": "nodekey:0000000000000000000000000000000000000000000000000000000000000003",
         "HostName": "backup",
         "DNSName": "backup.tail0000.ts.net.",
         "OS": "linux",
         "UserID": 1,
         "TailscaleIPs": [
          "100.64.0.3",
          "fd7a:115c:a1e0::3"
         ],
         "AllowedIPs": [
          "100.64.0.3/32"
         ],
         "Addrs": [
          "198.51.100.7:41641"
         ],
         "CurAddr": "",
         "Relay": "fra",
         "RxBytes": 1024,
         "TxBytes": 2048,
         "Created": "2025-02-01T10:00:00Z",
         "LastWrite": "0001-01-01T00:00:00Z",
         "LastSeen": "0001-01-01T00:00:00Z",
         "LastHandshake": "0001-01-01T00:00:00Z",
         "Online": true,
         "ExitNode": false,
         "ExitNodeOption": false,
         "Active": false,
         "PeerAPIURL": null,
         "TaildropTarget": 0,
         "NoFileSharingReason": "",
         "InNetworkMap": true,
         "InMagicSock": true,
         "InEngine": false
        },
        "nodekey:c": {
         "ID": "n4CNTRL",
         "PublicKey": "nodekey:0000000000000000000000000000000000000000000000000000000000000004",
         "HostName": "phone",
         "DNSName": "phone.tail0000.ts.net.",
         "OS": "iOS",
         "UserID": 1,
         "TailscaleIPs": [
          "100.64.0.4",
          "fd7a:115c:a1e0::4"
         ],
         "AllowedIPs": [
          "100.64.0.4/32"
         ],
         "Addrs": [
          "198.51.100.7:41641"
         ],
         "CurAddr": "",
         "Relay": "fra",
         "RxBytes": 1024,
         "TxBytes": 2048,
         "Created": "2025-02-01T10:00:00Z",
         "LastWrite": "0001-01-01T00:00:00Z",
         "LastSeen": "0001-01-01T00:00:00Z",
         "LastHandshake": "0001-01-01T00:00:00Z",
         "Online": false,
         "ExitNode": false,
         "ExitNodeOption": false,
         "Active": false,
         "PeerAPIURL": null,
         "TaildropTarget": 0,
         "NoFileSharingReason": "",
         "InNetworkMap": true,
         "InMagicSock": true,
         "InEngine": false
        }
       },
       "User": {
        "1": {
         "ID": 1,
         "LoginName": "operator@home.example",
         "DisplayName": "operator",
         "ProfilePicURL": "",
         "Roles": []
        }
       },
       "ClientVersion": null
      }
  netcheck:
    exit: 0
    stdout: "\nReport:\n\t* Time: 2026-11-22T06:30:00.123456Z\n\t* UDP: true\n\t* IPv4: yes, 198.51.100.7:41641\n\t* IPv6: no, but OS has support\n\t* MappingVariesByDestIP: false\n\t* PortMapping: UPnP\n\t* CaptivePortal: false\n\t* Nearest DERP: Frankfurt\n\t* DERP latency:\n\t\t- fra: 9.2ms   (Frankfurt)\n\t\t- ams: 15.1ms  (Amsterdam)\n\t\t- par: 18ms    (Paris)\n\t\t- nyc:         (New York City)\n"
