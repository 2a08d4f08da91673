about: a host without vzdump
origin: made
now: '2026-11-22T07:00:00Z'
samples:
  log:
    exit: 2
    stderr: |
      /usr/bin/grep: /var/log/vzdump: No such file or directory
  logs:
    exit: 2
    stderr: |
      /usr/bin/ls: cannot access '/var/log/vzdump': No such file or directory
  dumps:
    exit: 2
    stderr: |
      /usr/bin/ls: cannot access '/var/lib/vz/dump': No such file or directory
  machines: {status: absent}
  containers: {status: absent}
