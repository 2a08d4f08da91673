about: swap is nearly full, and memory is short
origin: written
now: '2026-11-22T06:04:56Z'
samples:
  memory:
    exit: 0
    stdout: |
      MemTotal:       24684084 kB
      MemFree:        1218284 kB
      MemAvailable:   4094664 kB
      Buffers:           74108 kB
      Cached:          2748976 kB
      SwapTotal:        4000000 kB
      SwapFree:         300000 kB
