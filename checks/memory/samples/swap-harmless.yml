about: swap is full of pages that nothing needs
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  memory:
    exit: 0
    stdout: |
      MemTotal: 8000000 kB
      MemAvailable: 3500000 kB
      SwapTotal: 524288 kB
      SwapFree: 0 kB
  arc:
    status: absent
  container:
    status: absent
