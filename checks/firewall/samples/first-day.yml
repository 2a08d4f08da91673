about: no firewall, as the reference says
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
      -P INPUT ACCEPT
      -N outer
      -N inner
      -N deny
      -A INPUT -m comment --comment "not -j ACCEPT" -j outer
      -A outer -m conntrack --ctstate NEW -j inner
      -A inner -p tcp -m tcp --dport 22 -j ACCEPT
      -A inner -j RETURN
      -A inner -g deny
      -A deny -j REJECT --reject-with icmp-host-prohibited
  ip6tables:
    status: absent
reference:
  firewall: no firewall
