about: the policy of the input chain is drop
origin: made
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: |
      table inet filter {
      	chain input {
      		type filter hook input priority filter; policy drop;
      		iif "lo" accept
      		ct state established,related accept
      		tcp dport 22 counter accept
      	}

      	chain forward {
      		type filter hook forward priority filter; policy accept;
      	}
      }
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
