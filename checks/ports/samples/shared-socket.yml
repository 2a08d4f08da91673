about: children share their parents' sockets, which is no change, but another program takes over port 631
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  ports: |
    tcp any 25 master
    tcp any 143 dovecot,imap-login
    tcp any 631 cupsd,systemd
    tcp any 993 dovecot
    tcp any 993 dovecot,imap-login
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 100 0.0.0.0:25 0.0.0.0:* users:(("smtpd",pid=912,fd=6),("master",pid=410,fd=13))
      tcp LISTEN 0 100 0.0.0.0:143 0.0.0.0:* users:(("dovecot",pid=220,fd=35))
      tcp LISTEN 0 100 0.0.0.0:631 0.0.0.0:* users:(("nc",pid=930,fd=3),("systemd",pid=1,fd=40))
      tcp LISTEN 0 100 0.0.0.0:993 0.0.0.0:* users:(("dovecot",pid=220,fd=37))
  sbin:
    status: absent
