about: Wazuh has begun an empty log at midnight
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  alerts:
    exit: 0
    stdout: ''
