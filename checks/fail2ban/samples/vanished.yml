about: a jail did not start after a reload
origin: written
now: '2026-11-22T06:20:00Z'
params:
  fail2ban_jails:
    - sshd
previous:
  jails:
    - postfix
samples:
  status:
    exit: 0
    stdout: "Status\n|- Number of jail:\t2\n`- Jail list:\trecidive, sshd\n"
  banned:
    exit: 0
    stdout: |
      [{'recidive': []}, {'sshd': ['192.0.2.66']}]
  jail:
    each:
      - name: sshd
        exit: 0
        stdout: "Status for the jail: sshd\n|- Filter\n|  |- Currently failed:\t1\n|  |- Total failed:\t8\n|  `- File list:\t/var/log/auth.log\n`- Actions\n   |- Currently banned:\t1\n   |- Total banned:\t1\n   `- Banned IP list:\t192.0.2.66\n"
