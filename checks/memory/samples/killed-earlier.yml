about: one kill was nine minutes ago and one eleven; a later crash has another cause
origin: written
now: '2026-11-22T06:00:00Z'
previous:
  kills:
    total: 2
    recent:
      php.service: {at: 1795326660, state: crit, text: "a process was killed: out of memory"}
      old.service: {at: 1795326540, state: crit, text: "a process was killed: out of memory"}
samples:
  memory: {exit: 0, stdout: "MemTotal: 8388608 kB\nMemAvailable: 4194304 kB\n"}
  kills:
    exit: 0
    stdout: |
      total 2
      restarted 1 shop.service
