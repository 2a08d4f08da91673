about: somebody has given a container a restart policy with `docker update`
origin: made
now: 2026-11-22T01:00:00Z
samples:
  projects:
    exit: 0
    stdout: |
      {"directory":"/srv/shop","lines":["differs shop-admin-1 restart"],"name":"shop","services":{"shop-admin-1":"admin","shop-app-1":"app"}}
