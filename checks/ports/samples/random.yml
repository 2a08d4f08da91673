about: NFS gets other ports at each boot
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  ports: |
    tcp any ephemeral -
    tcp any ephemeral rpc.mountd
    tcp any ephemeral-2 rpc.mountd
    udp loopback ephemeral rpc.statd
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 64 0.0.0.0:38011 *:*
      tcp LISTEN 0 64 0.0.0.0:55873 *:* users:(("rpc.mountd",pid=310,fd=8))
      tcp LISTEN 0 64 [::]:41209 *:* users:(("rpc.mountd",pid=310,fd=8))
      udp UNCONN 0 64 127.0.0.1:868 *:* users:(("rpc.statd",pid=310,fd=8))
  sbin:
    status: absent
