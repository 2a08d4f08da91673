about: all nodes of the second cluster have lost their connection
origin: written
now: '2026-11-22T06:18:20Z'
params:
  qnetd_clusters:
    - lab
previous:
  clusters:
    - name: branch
samples:
  list:
    exit: 0
    stdout: "Cluster \"lab\":\n    Algorithm:\t\tFifty-Fifty split (KAP Tie-breaker)\n    Tie-breaker:\tNode with lowest node ID\n    Node ID 1:\n        Client address:\t\t::ffff:10.213.83.11:52784\n        HB interval:\t\t8000ms\n        Configured node list:\t1, 2\n        Ring ID:\t\t1.9\n        Membership node list:\t1, 2\n        Heuristics:\t\tUndefined (membership: Undefined, regular: Undefined)\n        TLS active:\t\tNo\n        Vote:\t\t\tNo change (ACK)\n    Node ID 2:\n        Client address:\t\t::ffff:10.213.83.12:36322\n        HB interval:\t\t8000ms\n        Configured node list:\t1, 2\n        Ring ID:\t\t1.9\n        Membership node list:\t1, 2\n        Heuristics:\t\tUndefined (membership: Undefined, regular: Undefined)\n        TLS active:\t\tNo\n        Vote:\t\t\tACK (ACK)\n"
  status:
    exit: 0
    stdout: "QNetd address:\t\t\t*:5403\nTLS:\t\t\t\tUnsupported\nConnected clients:\t\t2\nConnected clusters:\t\t1\n"
  unit:
    exit: 0
    stdout: |
      active
