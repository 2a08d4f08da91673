about: sudo-rs is installed as sudo, so only PAM logs a wrong password
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  denied:
    exit: 0
    stdout: ''
  pam:
    exit: 0
    stdout: |
      2026-11-22T05:12:40.120000+00:00 db1 sudo[412]: pam_unix(sudo:auth): authentication failure; logname=alice uid=1003 euid=0 tty=/dev/pts/0 ruser=alice rhost=  user=alice
  su:
    exit: 0
    stdout: ''
  alive:
    status: absent
  authlog:
    status: absent
  secure:
    status: absent
  sudo_rs:
    exit: 2
    stdout: |
      /usr/bin/sudo
