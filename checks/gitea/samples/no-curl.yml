about: curl is not installed
origin: written
now: 2026-11-22T03:00:00Z
samples:
  health:
    exit: 127
    stderr: |
      curl: command not found
  search: {status: absent}
