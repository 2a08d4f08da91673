about: a container in which /proc/meminfo is not readable
origin: written
now: '2026-11-22T06:04:56Z'
samples:
  kills: {status: absent}
  memory:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/cat: /proc/meminfo: Permission denied
  arc:
    status: absent
  container:
    status: absent
