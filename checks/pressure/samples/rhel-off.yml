about: RHEL without psi=1, where the files exist but cannot be read
origin: written
now: '2026-11-22T06:04:57Z'
samples:
  cpu:
    exit: 1
    stdout: ''
    stderr: |
      cat: /proc/pressure/cpu: Operation not supported
  memory:
    exit: 1
    stdout: ''
    stderr: |
      cat: /proc/pressure/memory: Operation not supported
  io:
    exit: 1
    stdout: ''
    stderr: |
      cat: /proc/pressure/io: Operation not supported
  own_cpu:
    status: absent
  own_memory:
    status: absent
  own_io:
    status: absent
  loadavg:
    status: absent
  diskstats:
    status: absent
