about: one restore waits, and two have been put in place, of which one had nothing to set aside
origin: written
now: '2026-11-22T07:05:00Z'
samples:
  index:
    exit: 0
    stdout: |
      20261121-070500 restored 1795244700 2048 P-12-9f3a0c1d2b4e5f60-1 /srv/my%20files
      20261121-070600 used 1795244760 0 P-14-9f3a0c1d2b4e5f61-1 /srv/wiki
      20261121-070700 replaced 1795244820 1024 P-14-9f3a0c1d2b4e5f61-1 /srv/wiki
      20261121-070800 absent 1795244880 0 P-16-9f3a0c1d2b4e5f62-1 /srv/shop
      /srv/.opsdeck-data/20261121-070500.1	/srv/my files
      /srv/.opsdeck-data/20261121-070600.1	/srv/wiki
      /srv/.opsdeck-data/20261121-070700.1	/srv/wiki
      /srv/.opsdeck-data/20261121-070800.1	/srv/shop
    stderr: ''
