about: PAM and the original sudo log the same failure; bob corrected a typo
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  denied:
    exit: 0
    stdout: |
      2026-11-22T05:12:49.000000+00:00 db1 sudo[412]:    alice : 3 incorrect password attempts ; TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
  pam:
    exit: 0
    stdout: |
      2026-11-22T05:12:40.120000+00:00 db1 sudo[412]: pam_unix(sudo:auth): authentication failure; logname=alice uid=1003 euid=0 tty=/dev/pts/0 ruser=alice rhost=  user=alice
      2026-11-22T05:12:40.120000+00:00 db1 sudo[430]: pam_unix(sudo:auth): authentication failure; logname=bob uid=1003 euid=0 tty=/dev/pts/0 ruser=bob rhost=  user=bob
  su:
    exit: 0
    stdout: ''
  alive:
    status: absent
  authlog:
    status: absent
  secure:
    status: absent
