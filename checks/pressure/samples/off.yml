about: pressure information is switched off, and the files do not exist
origin: written
now: '2026-11-22T06:04:57Z'
samples:
  cpu:
    status: absent
  memory:
    status: absent
  io:
    status: absent
  own_cpu:
    status: absent
  own_memory:
    status: absent
  own_io:
    status: absent
  loadavg:
    status: absent
  diskstats:
    status: absent
