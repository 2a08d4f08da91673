about: Debian 12, wrong passwords, a user without sudo rights, and failed su
origin: made
now: "2026-11-22T07:21:38Z"
samples:
  denied:
    exit: 0
    stdout: |
      2026-11-22T06:34:46.988718+0000 web1 sudo[557]:    alice : 3 incorrect password attempts ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-11-22T06:34:48.970372+0000 web1 sudo[561]: pam_unix(sudo:auth): conversation failed
      2026-11-22T06:34:48.970382+0000 web1 sudo[561]: pam_unix(sudo:auth): auth could not identify password for [bob]
      2026-11-22T06:34:48.970717+0000 web1 sudo[561]:      bob : user NOT in sudoers ; PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow
      2026-11-22T07:20:41.060656+0000 web1 sudo[749]:    alice : 3 incorrect password attempts ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-11-22T07:20:43.639069+0000 web1 sudo[753]: pam_unix(sudo:auth): conversation failed
      2026-11-22T07:20:43.639089+0000 web1 sudo[753]: pam_unix(sudo:auth): auth could not identify password for [bob]
      2026-11-22T07:20:43.639484+0000 web1 sudo[753]:      bob : user NOT in sudoers ; PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow
  pam:
    exit: 1
    stdout: ""
  su:
    exit: 0
    stdout: |
      2026-11-22T06:34:49.034065+0000 web1 su[570]: pam_unix(su:auth): authentication failure; logname= uid=1004 euid=0 tty= ruser=bob rhost=  user=root
      2026-11-22T06:34:50.752225+0000 web1 su[570]: FAILED SU (to root) bob on none
      2026-11-22T07:20:44.101570+0000 web1 su[762]: pam_unix(su:auth): authentication failure; logname= uid=1004 euid=0 tty= ruser=bob rhost=  user=root
      2026-11-22T07:20:45.702098+0000 web1 su[762]: FAILED SU (to root) bob on none
  alive:
    exit: 0
    stdout: |
      2026-11-22T07:20:46.764667+0000 web1 su[759]: pam_unix(su:session): session closed for user bob
  authlog:
    status: absent
  secure:
    status: absent
