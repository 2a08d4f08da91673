about: the rule that rejects is two chains below the hook
origin: made
now: '2026-11-22T06:00:00Z'
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: |
      table inet fw {
      	chain deny {
      		log prefix "in: drop " counter reject with icmpx admin-prohibited
      	}

      	chain local {
      		tcp dport 22 accept
      		goto deny
      	}

      	chain input {
      		type filter hook input priority filter; policy accept;
      		iifname != "lo" counter jump local comment "all outside"
      	}
      }
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
