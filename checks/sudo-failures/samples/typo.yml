about: a typo is corrected at the second prompt
origin: written
now: '2026-12-31T08:04:35Z'
samples:
  denied:
    exit: 1
    stdout: ''
  pam:
    exit: 0
    stdout: |
      2026-12-31T08:04:27.647625+0000 web1 sudo[194]: pam_unix(sudo:auth): authentication failure; logname= uid=1003 euid=0 tty=/dev/pts/1 ruser=eve rhost=  user=eve
  su:
    exit: 1
    stdout: ''
  alive:
    exit: 0
    stdout: |
      2026-12-31T08:00:55.132427+0000 web1 systemd[1]: Startup finished in 463ms.
  authlog:
    status: absent
  secure:
    status: absent
