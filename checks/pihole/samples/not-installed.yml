about: Pi-hole is not installed
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  status:
    exit: 1
    stderr: |
      sudo: /usr/local/bin/pihole: command not found
  summary:
    exit: 1
    stderr: |
      sudo: /usr/local/bin/pihole: command not found
  messages:
    exit: 1
    stderr: |
      sudo: /usr/local/bin/pihole: command not found
  gravity:
    exit: 1
    stderr: |
      /usr/bin/stat: cannot statx '/etc/pihole/gravity.db': No such file or directory
  dns:
    exit: 1
    stderr: |
      sudo: /usr/local/bin/pihole: command not found
  network:
    exit: 0
    stdout: |
      network distant
