about: both were fixed, and are back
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
      docker:x:1005:luna
  status:
    exit: 0
    stdout: |
      root L 2026-12-28 0 99999 7 -1
      sync L 2026-12-28 0 99999 7 -1
      www-data L 2026-12-28 0 99999 7 -1
      max L 2026-12-28 0 99999 7 -1
      luna L 2026-12-28 0 99999 7 -1
      deploy L 2026-12-29 0 99999 7 -1
      opsdeck-read L 2026-12-29 -1 -1 -1 -1
  expiry:
    exit: 0
    stdout: |
      root:
      sync:
      www-data:
      max:
      luna:
      deploy:
      opsdeck-read:
  keys:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry closed 8180 1003 0 /home/deploy/.ssh/authorized_keys
      id 39456c99850e9aa4 /home/deploy/.ssh/authorized_keys
      sum 5311476e71bf5af9e30cb8b186f523568e9316416259318cd8aa09cadced4f3b /home/deploy/.ssh/authorized_keys
      data c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUp3dVVndVZ4NGlNNTZSTEtjdnowdGlEOWRtODJMU3crRmxXK1JDaDJ5bm4gY2lAZm9yZ2UK /home/deploy/.ssh/authorized_keys
      entry closed 8180 779 779 /home/opsdeck-read/.ssh/authorized_keys
      id 4f866675d2bd063c /home/opsdeck-read/.ssh/authorized_keys
      sum 029997a700b997030fb8c11e403fd8cc16fd98667b4859eb8a689c1918409506 /home/opsdeck-read/.ssh/authorized_keys
      data CnJlc3RyaWN0IHNzaC1lZDI1NTE5IEFBQUFDM056YUMxbFpESTFOVEU1QUFBQUlKM1RNeWhwY0xFM3l3TllVVTNhbG43Q3dvTkdNamJjbWxrSDRjd0dKOEpLIG9wc2RlY2stcmVhZEBiYXN0aW9uCg== /home/opsdeck-read/.ssh/authorized_keys
      end
reference:
  accounts: |
    deploy account 1003 /bin/sh
    luna account 1002 /bin/bash
    luna in group sudo
    max account 1000 /bin/bash
    root account 0 /bin/bash
    deploy key ed25519 ...2LSw+FlW+RCh2ynn ci@forge restrict,command="/usr/local/bin/deploy-site --quiet"
