about: su is called as sshd, and logs under that tag
origin: made
now: "2026-12-31T04:29:53Z"
samples:
  denied:
    exit: 0
    stdout: |
      2026-12-31T04:26:59.570725+0000 logins sudo[279]:     luna : 1 incorrect password attempt ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-12-31T04:26:59.570493+0000 logins sudo[279]: pam_unix(sudo:auth): auth could not identify password for [luna]
      2026-12-31T04:26:59.565897+0000 logins sudo[279]: pam_unix(sudo:auth): conversation failed
      2026-12-31T04:26:59.316961+0000 logins sudo[273]:     luna : 1 incorrect password attempt ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-12-31T04:26:59.316723+0000 logins sudo[273]: pam_unix(sudo:auth): auth could not identify password for [luna]
      2026-12-31T04:26:59.316701+0000 logins sudo[273]: pam_unix(sudo:auth): conversation failed
      2026-12-31T04:26:57.267114+0000 logins sudo[264]:     luna : command not allowed ; PWD=/ ; USER=root ; COMMAND=/usr/bin/true
      2026-12-31T04:26:56.294980+0000 logins sudo[265]:     luna : a password is required ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
  pam:
    exit: 0
    stdout: |
      2026-12-31T04:26:57.458318+0000 logins sudo[279]: pam_unix(sudo:auth): authentication failure; logname= uid=1002 euid=0 tty= ruser=luna rhost=  user=luna
      2026-12-31T04:26:57.237013+0000 logins sudo[273]: pam_unix(sudo:auth): authentication failure; logname= uid=1002 euid=0 tty= ruser=luna rhost=  user=luna
  su:
    exit: 0
    stdout: |
      2026-12-31T04:26:58.857167+0000 logins sshd[280]: FAILED SU (to max) luna on none
      2026-12-31T04:26:58.495966+0000 logins su[269]: FAILED SU (to max) luna on none
  alive:
    exit: 0
    stdout: |
      2026-12-31T04:26:50.312007+0000 logins systemd[1]: Startup finished in 2.194s.
  authlog:
    status: absent
  secure:
    status: absent
