about: a host that needs no firewall
origin: written
now: "2026-11-22T06:38:17Z"
params:
  firewall: "off"
samples:
  ufw:
    status: absent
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
  firewall: no firewall
