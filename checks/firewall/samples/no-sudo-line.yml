about: sudo has no rule for the commands yet
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  firewalld:
    status: absent
  nft:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
