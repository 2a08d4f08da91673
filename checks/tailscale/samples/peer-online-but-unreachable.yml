about: "The peer reaches the control server; its UDP port and relay are blocked"
origin: made
now: "2026-12-30T22:48:15Z"
params:
  tailscale_nodes:
  - store1
  name: web1
samples:
  status:
    exit: 0
    stdout: |-
      {
        "Version": "1.94.2",
        "TUN": false,
        "BackendState": "Running",
        "HaveNodeKey": true,
        "AuthURL": "",
        "TailscaleIPs": [
          "100.64.0.1",
          "fd7a:115c:a1e0:ab12:4843:cd96:6240:1"
        ],
        "Self": {
          "ID": "TESTCTRL00000001",
          "PublicKey": "nodekey:38492a30a6e2ad2b591d2f2716ace1d2df9c945286ac1d6f2fad079d39053121",
          "HostName": "web1",
          "DNSName": "web1.lab.example.",
          "OS": "linux",
          "UserID": 123,
          "TailscaleIPs": [
            "100.64.0.1",
            "fd7a:115c:a1e0:ab12:4843:cd96:6240:1"
          ],
          "AllowedIPs": [
            "100.64.0.1/32",
            "fd7a:115c:a1e0:ab12:4843:cd96:6240:1/128"
          ],
          "Addrs": [
            "10.213.81.14:41641"
          ],
          "CurAddr": "",
          "Relay": "lab",
          "PeerRelay": "",
          "RxBytes": 0,
          "TxBytes": 0,
          "Created": "0001-01-01T00:00:00Z",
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
          "Capabilities": [
            "HTTPS://TAILSCALE.COM/s/DEPRECATED-NODE-CAPS#see-https://github.com/tailscale/tailscale/issues/11508",
            "debug-disable-upnp",
            "funnel",
            "https",
            "https://tailscale.com/cap/file-sharing",
            "https://tailscale.com/cap/funnel-ports?ports=8080,443"
          ],
          "CapMap": {
            "debug-disable-upnp": null,
            "funnel": null,
            "https": null,
            "https://tailscale.com/cap/file-sharing": null,
            "https://tailscale.com/cap/funnel-ports?ports=8080,443": null
          },
          "InNetworkMap": true,
          "InMagicSock": false,
          "InEngine": false,
          "KeyExpiry": "2027-06-15T14:47:34Z"
        },
        "Health": [],
        "MagicDNSSuffix": "lab.example",
        "CurrentTailnet": {
          "Name": "fake-control.example.net",
          "MagicDNSSuffix": "lab.example",
          "MagicDNSEnabled": false
        },
        "CertDomains": null,
        "Peer": {
          "nodekey:a4a24ac5be4c9cd959ffa23f6c3afeb06188b508c37fd23d4d6da2dc561f1d32": {
            "ID": "TESTCTRL00000002",
            "PublicKey": "nodekey:a4a24ac5be4c9cd959ffa23f6c3afeb06188b508c37fd23d4d6da2dc561f1d32",
            "HostName": "store1",
            "DNSName": "store1.lab.example.",
            "OS": "linux",
            "UserID": 123,
            "TailscaleIPs": [
              "100.64.0.2",
              "fd7a:115c:a1e0:ab12:4843:cd96:6240:2"
            ],
            "AllowedIPs": [
              "100.64.0.2/32",
              "fd7a:115c:a1e0:ab12:4843:cd96:6240:2/128"
            ],
            "Addrs": null,
            "CurAddr": "",
            "Relay": "lab",
            "PeerRelay": "",
            "RxBytes": 0,
            "TxBytes": 0,
            "Created": "0001-01-01T00:00:00Z",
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
            "Capabilities": [
              "https",
              "funnel",
              "https://tailscale.com/cap/file-sharing",
              "https://tailscale.com/cap/funnel-ports?ports=8080,443"
            ],
            "CapMap": {
              "funnel": [],
              "https": [],
              "https://tailscale.com/cap/file-sharing": [],
              "https://tailscale.com/cap/funnel-ports?ports=8080,443": []
            },
            "InNetworkMap": true,
            "InMagicSock": true,
            "InEngine": true,
            "KeyExpiry": "2027-06-15T14:48:02Z"
          }
        },
        "User": {
          "123": {
            "ID": 123,
            "LoginName": "user-123@fake-control.example.net",
            "DisplayName": "User 123",
            "ProfilePicURL": ""
          }
        },
        "ClientVersion": null
      }
  netcheck:
    exit: 0
    stdout: "\nReport:\n\t* Time: 2026-12-30T22:48:15.202157839Z\n\t* UDP: true\n\t* IPv4: yes, 10.213.81.14:58776\n\t* IPv6: no, but OS has support\n\t* MappingVariesByDestIP: \n\t* PortMapping: binary built without portmapper support\n\t* Nearest DERP: Lab\n\t* DERP latency:\n\t\t- lab: 200µs   (Lab)\n"
  # ping.sh makes this of the recorded ping; see tests/program/peers.bats.
  pings:
    exit: 0
    stdout: |
      store1 silent
