about: the killed process belongs to no service
origin: written
now: '2026-11-22T06:00:00Z'
previous: {kills: {total: 0}}
samples:
  memory: {exit: 0, stdout: "MemTotal: 8388608 kB\nMemAvailable: 4194304 kB\n"}
  kills:
    exit: 0
    stdout: |
      total 1
