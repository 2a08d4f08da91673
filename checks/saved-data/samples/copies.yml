about: one upgrade is done, and another is being copied
origin: made
now: '2026-11-22T07:05:00Z'
samples:
  index:
    exit: 0
    stdout: |
      20261121-070500 copy 1795244700 513024 P-12-9f3a0c1d2b4e5f60-1 /srv/wiki
      20261122-070500 incomplete 1795331100 0 P-13-1b7e44c09a2d6f35-1 /srv/shop
    stderr: ''
