about: the chain that drops has the right name, but is in another table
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
      table inet a {
      	chain deny {
      		drop
      	}
      }
      table inet b {
      	chain deny {
      	}
      	chain input {
      		type filter hook input priority filter; policy accept;
      		jump deny
      	}
      }
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
