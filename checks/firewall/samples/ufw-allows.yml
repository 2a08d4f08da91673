about: after "ufw default allow incoming", only packets for other hosts are dropped
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  ufw:
    exit: 0
    stdout: |
      Status: active
  firewalld:
    status: absent
  nft:
    exit: 0
    stdout: |
      table ip filter {
        chain INPUT {
          type filter hook input priority filter; policy accept;
          counter jump ufw-before-input
        }
        chain ufw-before-input {
          counter jump ufw-not-local
        }
        chain ufw-not-local {
          fib daddr type local counter return
          counter drop
        }
      }
  iptables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
      -A INPUT -j ufw-before-input
      -A ufw-before-input -j ufw-not-local
      -A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN
      -A ufw-not-local -j DROP
  ip6tables:
    exit: 0
    stdout: |
      -P INPUT ACCEPT
reference:
  firewall: ""
