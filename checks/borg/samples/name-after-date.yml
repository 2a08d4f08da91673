about: one of two series that differ after the date has stopped
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos: [/srv/borg]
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
         {"name": "h-2026-11-25-db", "time": "2026-11-25T03:00:00"},
         {"name": "h-2026-11-24-db", "time": "2026-11-24T03:00:00"},
         {"name": "h-2026-11-23-db", "time": "2026-11-23T03:00:00"},
         {"name": "nas-2026-12-25", "time": "2026-12-25T03:00:00"},
         {"name": "nas-2026-12-24", "time": "2026-12-24T03:00:00"},
         {"name": "nas-2026-12-23", "time": "2026-12-23T03:00:00"},
         {"name": "nas-2026-12-16-manual", "time": "2026-12-16T03:00:00"}]}
