about: the file is a link, as in the reference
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
  groups:
    exit: 0
    stdout: |
      root:x:0:
      sudo:x:27:luna
      www-data:x:33:
      max:x:1002:
      luna:x:1003:
      opsdeck-read:x:779:
  status:
    exit: 0
    stdout: |
      root L 2026-12-28 0 99999 7 -1
      sync L 2026-12-28 0 99999 7 -1
      www-data L 2026-12-28 0 99999 7 -1
      max L 2026-12-28 0 99999 7 -1
      luna L 2026-12-28 0 99999 7 -1
      opsdeck-read L 2026-12-29 -1 -1 -1 -1
  expiry:
    exit: 0
    stdout: |
      root:
      sync:
      www-data:
      max:
      luna:
      opsdeck-read:
  keys:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public a1ff 0 0 /home/luna/.ssh/authorized_keys
      link Li4va2V5cw== /home/luna/.ssh/authorized_keys
      end
reference:
  accounts: |
    luna account 1002 /bin/bash
    luna in group sudo
    max account 1000 /bin/bash
    root account 0 /bin/bash
    /home/luna/.ssh/authorized_keys key file not read
