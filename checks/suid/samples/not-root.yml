about: two directories could not be searched
origin: written
now: "2026-11-22T06:41:05Z"
params:
  suid_paths: [/srv]
samples:
  files:
    exit: 1
    stdout: |2
        1198998     40 -rwxr-sr-x   1 root     shadow      39160 Aug 10  2025 /usr/sbin/unix_chkpwd
        1246839     16 -rwxr-sr-x   1 root     utmp        14416 Feb 26  2023 /usr/lib/x86_64-linux-gnu/utempter/utempter
        1230525    644 -rwsr-xr-x   1 root     root       657984 May  5  2026 /usr/lib/openssh/ssh-keysign
        1222191     52 -rwsr-xr--   1 root     messagebus    51272 Sep 16  2023 /usr/lib/dbus-1.0/dbus-daemon-launch-helper
        1202375     44 -rwxr-sr-x   1 root     crontab       43648 Mar  2  2023 /usr/bin/crontab
        1199264     88 -rwsr-xr-x   1 root     root          88496 Dec 14  2025 /usr/bin/gpasswd
        1199263     32 -rwxr-sr-x   1 root     shadow        31184 Dec 14  2025 /usr/bin/expiry
        1202789    276 -rwsr-xr-x   1 root     root         281624 Apr 11  2026 /usr/bin/sudo
        1200933     48 -rwsr-xr-x   1 root     root          48896 Dec 14  2025 /usr/bin/newgrp
        1199260     80 -rwxr-sr-x   1 root     shadow        80376 Dec 14  2025 /usr/bin/chage
        1199261     64 -rwsr-xr-x   1 root     root          62672 Dec 14  2025 /usr/bin/chfn
        1202731    476 -rwxr-sr-x   1 root     _ssh         485760 May  5  2026 /usr/bin/ssh-agent
        1199466     36 -rwsr-xr-x   1 root     root          35128 Nov 21  2024 /usr/bin/umount
        1198510     60 -rwsr-xr-x   1 root     root          59704 Nov 21  2024 /usr/bin/mount
        1199265     68 -rwsr-xr-x   1 root     root          68248 Dec 14  2025 /usr/bin/passwd
        1199262     52 -rwsr-xr-x   1 root     root          52880 Dec 14  2025 /usr/bin/chsh
        1201278     72 -rwsr-xr-x   1 root     root          72000 Nov 21  2024 /usr/bin/su
    stderr: |
      /usr/bin/find: '/var/lib/private': Permission denied
      /usr/bin/find: '/root': Permission denied
  more:
    each:
      - name: /srv
        exit: 0
        stdout: ""
  capabilities:
    exit: 0
    stdout: |
      /usr/bin/ping cap_net_raw=ep
reference:
  suid: |
    2755 root _ssh /usr/bin/ssh-agent
    2755 root crontab /usr/bin/crontab
    2755 root shadow /usr/bin/chage
    2755 root shadow /usr/bin/expiry
    2755 root shadow /usr/sbin/unix_chkpwd
    2755 root utmp /usr/lib/x86_64-linux-gnu/utempter/utempter
    4754 root messagebus /usr/lib/dbus-1.0/dbus-daemon-launch-helper
    4755 root root /usr/bin/chfn
    4755 root root /usr/bin/chsh
    4755 root root /usr/bin/gpasswd
    4755 root root /usr/bin/mount
    4755 root root /usr/bin/newgrp
    4755 root root /usr/bin/passwd
    4755 root root /usr/bin/su
    4755 root root /usr/bin/sudo
    4755 root root /usr/bin/umount
    4755 root root /usr/lib/openssh/ssh-keysign
    cap cap_net_raw=ep /usr/bin/ping
