about: firewalld is not running
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    exit: 252
    stdout: ""
    stderr: |
      not running
  nft:
    exit: 0
    stdout: ""
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
