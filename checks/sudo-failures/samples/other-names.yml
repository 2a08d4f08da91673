about: after each guess, the prompt of sudo logs a line of PAM with another name
origin: written
now: '2026-12-31T08:04:35Z'
samples:
  denied:
    exit: 1
    stdout: ''
  pam:
    exit: 0
    stdout: |
      2026-12-31T08:04:20.000000+0000 web1 sudo[194]: pam_unix(sudo:auth): authentication failure; ruser=eve rhost=
      2026-12-31T08:04:21.000000+0000 web1 sudo[194]: pam_unix(sudo:auth): authentication failure; ruser=u1 rhost=
      2026-12-31T08:04:22.000000+0000 web1 sudo[195]: pam_unix(sudo:auth): authentication failure; ruser=eve rhost=
      2026-12-31T08:04:23.000000+0000 web1 sudo[195]: pam_unix(sudo:auth): authentication failure; ruser=u2 rhost=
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
