about: an upgrade was rolled back
origin: made
now: '2026-11-22T07:05:00Z'
samples:
  index:
    exit: 0
    stdout: |
      20261121-070500 aside 1795244700 513024 P-12-9f3a0c1d2b4e5f60-1 /srv/wiki
      /var/lib/opsdeck-data/20261121-070500.1	/srv/wiki/files
      /var/lib/opsdeck-data/20261121-070500.2	/srv/wiki/db
    stderr: ''
