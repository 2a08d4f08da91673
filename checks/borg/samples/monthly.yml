about: a monthly series on the last day of a long month, beside a weekly one
origin: written
now: '2026-12-31T23:00:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives": [
          {"name": "photos-2026-09-01", "time": "2026-09-01T03:00:00.000000"},
          {"name": "photos-2026-10-01", "time": "2026-10-01T03:00:00.000000"},
          {"name": "photos-2026-11-01", "time": "2026-11-01T03:00:00.000000"},
          {"name": "photos-2026-12-01", "time": "2026-12-01T03:00:00.000000"},
          {"name": "nas-2026-12-06", "time": "2026-12-06T03:00:00.000000"},
          {"name": "nas-2026-12-13", "time": "2026-12-13T03:00:00.000000"},
          {"name": "nas-2026-12-20", "time": "2026-12-20T03:00:00.000000"},
          {"name": "nas-2026-12-27", "time": "2026-12-27T03:00:00.000000"}]}
