about: borg prints nothing
origin: written
now: '2026-11-22T07:05:00Z'
params:
  borg_repo: /srv/borg
samples:
  list:
    exit: 0
  info:
    exit: 0
