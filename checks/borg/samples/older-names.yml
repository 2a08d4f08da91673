about: the params name series as earlier versions did
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos: [/srv/borg]
  borg_series: [h]
  borg_ignore: [gone, web.2026-11-15, web.2026-11-14]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "h-2026-12-25-etc", "time": "2026-12-25T03:00:00"},
         {"name": "h-2026-12-24-etc", "time": "2026-12-24T03:00:00"},
         {"name": "h-2026-12-23-etc", "time": "2026-12-23T03:00:00"},
         {"name": "gone-2026-11-25-db", "time": "2026-11-25T03:00:00"},
         {"name": "gone-2026-11-24-db", "time": "2026-11-24T03:00:00"},
         {"name": "gone-2026-11-23-db", "time": "2026-11-23T03:00:00"},
         {"name": "web.2026-11-15", "time": "2026-11-15T03:00:00"},
         {"name": "web.2026-11-14", "time": "2026-11-14T03:00:00"}]}
