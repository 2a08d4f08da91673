about: nft lists the rules of iptables, which are only for IPv4
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: |
      table ip filter {
      	chain INPUT {
      		type filter hook input priority filter; policy drop;
      	}
      }
  iptables:
    exit: 0
    stdout: |
      -P INPUT DROP
  ip6tables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
reference:
  firewall: ""
