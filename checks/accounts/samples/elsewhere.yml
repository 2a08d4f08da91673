about: a member of a local group, a home outside /home, and a password for opsdeck-check
origin: made
now: "2026-12-29T03:30:00Z"
params: {opsdeck_watch: [/root/.ssh/authorized_keys, "/home/*/.ssh/authorized_keys"]}
samples:
  users:
    exit: 0
    stdout: |
      root:x:0:0:root:/root:/bin/bash
      sync:x:4:65534:sync:/bin:/bin/sync
      www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
      max:x:1000:1002::/home/max:/bin/bash
      luna:x:1002:1003::/home/luna:/bin/bash
      opsdeck-read:x:779:779::/home/opsdeck-read:/bin/sh
      pg:x:700:700::/var/lib/pg:/bin/bash
  groups:
    exit: 0
    stdout: |
      root:x:0:
      sudo:x:27:luna
      www-data:x:33:
      max:x:1002:
      luna:x:1003:
      opsdeck-read:x:779:
      ops:x:1005:luna
      pg:x:700:
  status:
    exit: 0
    stdout: |
      root L 2026-12-28 0 99999 7 -1
      sync L 2026-12-28 0 99999 7 -1
      www-data L 2026-12-28 0 99999 7 -1
      max L 2026-12-28 0 99999 7 -1
      luna L 2026-12-28 0 99999 7 -1
      opsdeck-read P 2026-12-29 -1 -1 -1 -1
      pg L 2026-12-29 -1 -1 -1 -1
  expiry:
    exit: 0
    stdout: |
      root:
      sync:
      www-data:
      max:
      luna:
      opsdeck-read:
      pg:
  keys:
    exit: 0
    stdout: |
      opsdeck-host 1
      end
reference:
  accounts: |
    luna account 1002 /bin/bash
    luna in group sudo
    max account 1000 /bin/bash
    root account 0 /bin/bash
    pg account 700 /bin/bash
