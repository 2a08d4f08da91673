about: a program has a line break and the columns of a socket in its name
origin: written
now: "2026-11-22T02:53:32Z"
samples:
  sbin:
    status: absent
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0      128    0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=50,fd=3))                                             
      tcp LISTEN 0      511    0.0.0.0:80 0.0.0.0:* users:(("nginx",pid=74,fd=5),("nginx",pid=73,fd=5),("nginx",pid=72,fd=5))
      tcp LISTEN 0      128       [::]:22    [::]:* users:(("sshd",pid=50,fd=4))                                             
      tcp LISTEN 0      511       [::]:80    [::]:* users:(("nginx",pid=74,fd=6),("nginx",pid=73,fd=6),("nginx",pid=72,fd=6))
      udp UNCONN 0      0      0.0.0.0:40000 0.0.0.0:* users:(("
      tcp LISTEN 0 ",pid=91,fd=3),(" *:81 x nginx",pid=90,fd=3))
  sockets:
    stdout: |
      tcp LISTEN 0      128    0.0.0.0:22 0.0.0.0:*
      tcp LISTEN 0      511    0.0.0.0:80 0.0.0.0:*
      udp UNCONN 0      0      0.0.0.0:40000 0.0.0.0:*
reference:
  ports: |
    # ports: one entry a line
    tcp any 22 sshd
    tcp any 80 nginx
    udp any ephemeral *  # except: resolvers ask from changing ports
