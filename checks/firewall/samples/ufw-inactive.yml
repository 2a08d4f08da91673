about: ufw is off, and there is no other firewall
origin: made
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    exit: 0
    stdout: |
      Status: inactive
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: ""
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
