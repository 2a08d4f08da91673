about: an LXC guest with cgroup v1
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  loadavg:
    exit: 0
    stdout: |
      11.40 10.92 10.15 9/1840 5521
  cpus:
    exit: 0
    stdout: |
      2,5
  since:
    status: absent
  container:
    exit: 0
    stdout: |
      lxc
  own_cpu:
    status: absent
  own_io:
    status: absent
