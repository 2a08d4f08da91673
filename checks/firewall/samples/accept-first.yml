about: a rule accepts everything, so the policy never applies
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    status: absent
  iptables:
    exit: 0
    stdout: |
      -P INPUT DROP
      -A INPUT -j ACCEPT
  ip6tables:
    status: absent
reference:
  firewall: ""
