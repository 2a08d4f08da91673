about: the node's ZFS cache is no free memory of an LXC guest
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  memory:
    exit: 0
    stdout: |
      MemTotal: 1048576 kB
      MemAvailable: 20480 kB
      SwapTotal: 0 kB
      SwapFree: 0 kB
  arc:
    exit: 0
    stdout: |
      name type data
      c_min 4 1073741824
      size 4 8589934592
  container:
    exit: 0
    stdout: |
      lxc
