about: a host without dpkg
origin: written
now: "2026-11-22T01:00:00Z"
samples:
  upgrades:
    status: absent
  zone:
    exit: 0
    stdout: |
      +0100
