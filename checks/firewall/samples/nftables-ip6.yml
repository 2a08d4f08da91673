about: the only table is of the family ip6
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
      table ip6 guard {
        chain inbound {
          type filter hook input priority filter; policy drop;
          tcp dport 22 accept
        }
      }
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
