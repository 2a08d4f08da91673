about: the same directory without params, found by its name
origin: made
now: "2026-11-22T06:41:09Z"
samples:
  system:
    exit: 1
    stdout: |
      644:root:root:/etc/passwd
      644:root:root:/etc/group
      640:root:shadow:/etc/shadow
      640:root:shadow:/etc/gshadow
      440:root:root:/etc/sudoers
      755:root:root:/etc/sudoers.d
      644:root:root:/etc/ssh/sshd_config
      600:root:root:/etc/ssh/ssh_host_rsa_key
      600:root:root:/etc/ssh/ssh_host_ecdsa_key
      600:root:root:/etc/ssh/ssh_host_ed25519_key
      700:root:root:/etc/ssl/private
      644:root:root:/etc/crontab
      755:root:root:/etc/cron.d
      1730:root:crontab:/var/spool/cron/crontabs
      700:root:root:/root
      700:root:root:/root/.ssh
      1777:root:root:/tmp
      1777:root:root:/var/tmp
      1777:root:root:/dev/shm
    stderr: |
      /usr/bin/stat: cannot statx '/root/.ssh/authorized_keys': No such file or directory
      /usr/bin/stat: cannot statx '/boot/grub/grub.cfg': No such file or directory
  paths:
    status: absent
  open:
    exit: 0
    stdout: |
      /home/pm2/.pm2
  writable:
    exit: 0
    stdout: ""
