about: firewalld is running
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    exit: 0
    stdout: |
      running
  nft:
    status: absent
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
