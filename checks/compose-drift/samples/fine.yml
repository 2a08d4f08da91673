about: one project is as its files say, and the host has had no time for the other
origin: written
now: 2026-11-22T01:00:00Z
samples:
  projects:
    exit: 0
    stdout: |
      {"directory":"/srv/shop","lines":[],"name":"shop","services":{"shop-db-1":"db"}}
      {"directory":"/srv/wiki","name":"wiki","services":{"wiki-app-1":"app"}}
