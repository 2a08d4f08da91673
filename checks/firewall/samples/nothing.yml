about: no rules at all (nft 1.0.6, iptables 1.8.9 of Debian 12)
origin: made
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: ""
  iptables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
  ip6tables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
reference:
  firewall: ""
