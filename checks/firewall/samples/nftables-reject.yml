about: the last rule rejects everything else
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
      		type filter hook input priority filter; policy accept;
      		iif "lo" accept
      		tcp dport 22 accept
      		counter reject
      	}
      }
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
