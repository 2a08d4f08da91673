about: Debian 13 with sudo and sudo-rs
origin: made
now: "2026-11-22T07:21:41Z"
samples:
  denied:
    exit: 0
    stdout: |
      2026-11-22T06:35:12.363425+00:00 web1 sudo[215]:    alice : 3 incorrect password attempts ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-11-22T06:35:13.678277+00:00 web1 sudo[226]: pam_unix(sudo:auth): conversation failed
      2026-11-22T06:35:13.678289+00:00 web1 sudo[226]: pam_unix(sudo:auth): auth could not identify password for [bob]
      2026-11-22T06:35:13.678561+00:00 web1 sudo[226]:      bob : user NOT in sudoers ; PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow
      2026-11-22T07:21:10.579503+00:00 web1 sudo[354]:    alice : 3 incorrect password attempts ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
      2026-11-22T07:21:13.344513+00:00 web1 sudo[365]: pam_unix(sudo:auth): conversation failed
      2026-11-22T07:21:13.344887+00:00 web1 sudo[365]: pam_unix(sudo:auth): auth could not identify password for [bob]
      2026-11-22T07:21:13.345365+00:00 web1 sudo[365]:      bob : user NOT in sudoers ; PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow
  pam:
    exit: 0
    stdout: |
      2026-11-22T07:21:17.533141+00:00 web1 sudo-rs[389]: pam_unix(sudo:auth): authentication failure; logname= uid=1003 euid=0 tty= ruser=alice rhost=  user=alice
      2026-11-22T06:35:16.549424+00:00 web1 sudo-rs[250]: pam_unix(sudo:auth): authentication failure; logname= uid=1003 euid=0 tty= ruser=alice rhost=  user=alice
  su:
    exit: 0
    stdout: |
      2026-11-22T06:35:13.799380+00:00 web1 su[243]: pam_unix(su:auth): authentication failure; logname= uid=1004 euid=0 tty= ruser=bob rhost=  user=root
      2026-11-22T06:35:15.482870+00:00 web1 su[243]: FAILED SU (to root) bob on none
      2026-11-22T07:21:13.979836+00:00 web1 su[382]: pam_unix(su:auth): authentication failure; logname= uid=1004 euid=0 tty= ruser=bob rhost=  user=root
      2026-11-22T07:21:16.224901+00:00 web1 su[382]: FAILED SU (to root) bob on none
  alive:
    exit: 0
    stdout: |
      2026-11-22T07:21:23.716625+00:00 web1 su[393]: pam_unix(su:session): session closed for user bob
  authlog:
    status: absent
  secure:
    status: absent
