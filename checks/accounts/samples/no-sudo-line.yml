about: sudo refuses
origin: written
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
      deploy:x:1003:1004::/home/deploy:/bin/sh
      opsdeck-read:x:779:779::/home/opsdeck-read:/bin/sh
  groups:
    exit: 0
    stdout: |
      root:x:0:
      disk:x:6:
      sudo:x:27:luna
      www-data:x:33:
      max:x:1002:
      luna:x:1003:
      deploy:x:1004:
      opsdeck-read:x:779:
      docker:x:1005:
  status: {exit: 1, stderr: "sudo: a password is required\n"}
  expiry: {exit: 1, stderr: "sudo: a password is required\n"}
  keys: {exit: 1, stderr: "sudo: a password is required\n"}
reference:
  accounts: |
    deploy account 1003 /bin/sh
    luna account 1002 /bin/bash
    luna in group sudo
    max account 1000 /bin/bash
    root account 0 /bin/bash
