about: the host was not enrolled again after an upgrade
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  cron:
    status: unlisted
  users:
    status: unlisted
