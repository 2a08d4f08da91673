about: firewalld is not running, and sudo warns that it cannot resolve the host's own name
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    exit: 252
    stdout: ""
    stderr: |
      sudo: unable to resolve host web1: Name or service not known
      not running
  nft:
    exit: 0
    stdout: ""
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
