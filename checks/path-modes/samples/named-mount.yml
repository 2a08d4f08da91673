about: an account calls its FUSE mount lost+found
origin: made
now: '2026-12-31T08:04:47Z'
samples:
  system:
    exit: 1
    stdout: |
      644:root:root:/etc/passwd
    stderr: |
      /usr/bin/stat: cannot statx '/root/.ssh/authorized_keys': No such file or directory
      /usr/bin/stat: cannot statx '/boot/grub/grub.cfg': No such file or directory
  targets:
    status: absent
  paths:
    status: absent
  open:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/find: '/home/eve/lost+found': Permission denied
  writable:
    exit: 0
    stdout: ''
