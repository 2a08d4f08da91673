about: fail2ban rejects single addresses, which is no firewall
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
      	chain f2b-sshd {
      		ip saddr 203.0.113.9 counter reject
      		counter return
      	}

      	chain INPUT {
      		type filter hook input priority filter; policy accept;
      		meta l4proto tcp tcp dport 22 counter jump f2b-sshd
      	}
      }
    stderr: |
      # Warning: table ip filter is managed by iptables-nft, do not touch!
  iptables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
      -N f2b-sshd
      -A INPUT -p tcp -m multiport --dports 22 -j f2b-sshd
      -A f2b-sshd -s 203.0.113.9/32 -j REJECT --reject-with icmp-port-unreachable
      -A f2b-sshd -j RETURN
  ip6tables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
      -P FORWARD ACCEPT
      -P OUTPUT ACCEPT
reference:
  firewall: ""
