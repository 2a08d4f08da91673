about: the advice adds no right, except that visudo insists on one mode
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  system:
    exit: 0
    stdout: |
      660:root:root:/root/.ssh/authorized_keys
      604:root:root:/etc/ssh/ssh_host_rsa_key
      606:root:root:/etc/sudoers
      1733:root:crontab:/var/spool/cron/crontabs
  paths:
    each: []
  open:
    exit: 0
    stdout: ''
  writable:
    exit: 0
    stdout: ''
