about: swap is full, and holds more than memory could take back
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  memory:
    exit: 0
    stdout: |
      MemTotal: 8000000 kB
      MemAvailable: 3000000 kB
      SwapTotal: 8000000 kB
      SwapFree: 100000 kB
  arc:
    status: absent
  container:
    status: absent
