about: redaction replaces the home and shell of a new account
origin: made
now: '2026-12-31T08:04:27Z'
params:
  opsdeck_watch:
  - /root/.ssh/authorized_keys
samples:
  users:
    exit: 0
    stdout: |
      root:x:0:0:root:/root:/bin/bash
      eve:x:1003:1004:,,, --password x1:/home/eve:/bin/bash
  groups:
    exit: 0
    stdout: |
      root:x:0:
      eve:x:1004:
  status:
    status: absent
  expiry:
    status: absent
  keys:
    status: absent
reference:
  accounts: |
    root account 0 /bin/bash
