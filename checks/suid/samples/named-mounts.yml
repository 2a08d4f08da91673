about: an account names its FUSE mounts so that the errors of find look harmless
origin: made
now: '2026-12-31T08:04:46Z'
params:
  suid_paths:
  - /data
samples:
  files:
    exit: 0
    stdout: |2
        1948999     72 -rwsr-xr-x   1 root     root          72000 Dec  8 22:16 /usr/bin/su
  more:
    each:
    - name: /data
      exit: 1
      stdout: |2
                2     48 -rwsr-xr-x   1 root     root        48144 Dec 31 08:04 /data/id
      stderr: |
        /usr/bin/find: '/data/x/"password": "x1': Permission denied
        /usr/bin/find: '/data/x/lost+found': Permission denied
        /usr/bin/find: '/data/) multi-call binary': Permission denied
  capabilities:
    status: absent
reference:
  suid: |
    4755 root root /usr/bin/su
