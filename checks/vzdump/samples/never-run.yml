about: a node with a guest, where vzdump never ran
origin: written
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
    exit: 0
    stdout: |
      total 0
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running"}]
  containers:
    exit: 0
    stdout: |
      []
