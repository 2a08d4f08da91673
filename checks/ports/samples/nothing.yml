about: ss lists nothing, not even sshd
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  sbin_sockets:
    status: absent
  sockets:
    status: absent
  ss:
    exit: 0
    stdout: ""
  sbin:
    status: absent
reference:
  ports: |
    tcp any 22 sshd
