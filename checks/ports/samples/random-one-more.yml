about: a program opens a second high port, and sshd moves to another
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  ports: |
    tcp any ephemeral java
    tcp any 40022 sshd
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 64 *:38011 *:* users:(("java",pid=310,fd=8))
      tcp LISTEN 0 64 *:45000 *:* users:(("java",pid=310,fd=8))
      tcp LISTEN 0 64 *:50022 *:* users:(("sshd",pid=310,fd=8))
  sbin:
    status: absent
