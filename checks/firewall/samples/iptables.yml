about: iptables filters IPv4 and IPv6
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
      table ip filter {
      	chain INPUT {
      		type filter hook input priority filter; policy drop;
      		iifname "lo" counter accept
      		ct state related,established counter accept
      		tcp dport 22 counter accept
      	}
      }
      table ip6 filter {
      	chain INPUT {
      		type filter hook input priority filter; policy drop;
      	}
      }
    stderr: |
      # Warning: table ip filter is managed by iptables-nft, do not touch!
  iptables:
    exit: 0
    stdout: |
      -P INPUT DROP
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
      -A INPUT -i lo -j ACCEPT
      -A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
      -A INPUT -p tcp -m tcp --dport 22 -j ACCEPT
  ip6tables:
    exit: 0
    stdout: |
      -P INPUT DROP
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
reference:
  firewall: ""
