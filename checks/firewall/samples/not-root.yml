about: nft and iptables run without root
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    status: absent
  firewalld:
    status: absent
  nft:
    exit: 1
    stdout: ""
    stderr: |
      Operation not permitted (you must be root)
      netlink: Error: cache initialization failed: Operation not permitted
  iptables:
    exit: 4
    stdout: ""
    stderr: |
      iptables v1.8.9 (nf_tables): Could not fetch rule set generation id: Permission denied (you must be root)
  ip6tables:
    status: absent
reference:
  firewall: ""
