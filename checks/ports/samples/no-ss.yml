about: ss is not installed
origin: written
now: "2026-11-22T02:53:32Z"
samples:
  sbin_sockets:
    status: absent
  sockets:
    status: absent
  ss:
    status: absent
  sbin:
    status: absent
reference:
  ports: |
    # ports: one entry a line
    tcp any 22 sshd
    tcp any 80 nginx
    udp any ephemeral *  # except: resolvers ask from changing ports
