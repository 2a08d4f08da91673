about: su, sudo and su under another name are killed before they log the outcome
origin: written
now: '2026-12-31T08:04:39Z'
samples:
  denied:
    exit: 1
    stdout: ''
  pam:
    exit: 0
    stdout: |
      2026-12-31T08:04:35.692525+0000 web1 sudo[212]: pam_unix(sudo:auth): authentication failure; logname= uid=1003 euid=0 tty= ruser=eve rhost=  user=eve
      2026-12-31T08:04:27.647625+0000 web1 sudo[194]: pam_unix(sudo:auth): authentication failure; logname= uid=1003 euid=0 tty=/dev/pts/1 ruser=eve rhost=  user=eve
  su:
    exit: 0
    stdout: |
      2026-12-31T08:04:36.600501+0000 web1 x[215]: password=: pam_unix(su:auth): authentication failure; logname= uid=1003 euid=0 tty= ruser=eve rhost=  user=root
      2026-12-31T08:04:34.755305+0000 web1 su[209]: pam_unix(su:auth): authentication failure; logname= uid=1003 euid=0 tty= ruser=eve rhost=  user=root
  alive:
    exit: 0
    stdout: |
      2026-12-31T08:00:55.132427+0000 web1 systemd[1]: Startup finished in 463ms.
  authlog:
    status: absent
  secure:
    status: absent
