about: 'the newest archives hold no files: the source was not mounted'
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos:
  - name: /srv/borg
    password_file: /etc/borg/pw
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "nas-2026-12-21", "start": "2026-12-21T03:00:00.000000", "time": "2026-12-21T03:00:00.000000"},
         {"name": "nas-2026-12-22", "start": "2026-12-22T03:00:00.000000", "time": "2026-12-22T03:00:00.000000"},
         {"name": "nas-2026-12-23", "start": "2026-12-23T03:00:00.000000", "time": "2026-12-23T03:00:00.000000"},
         {"name": "nas-2026-12-24", "start": "2026-12-24T03:00:00.000000", "time": "2026-12-24T03:00:00.000000"},
         {"name": "nas-2026-12-25", "start": "2026-12-25T03:00:00.000000", "time": "2026-12-25T03:00:00.000000"}]
        }
  info:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "nas-2026-12-21", "start": "2026-12-21T03:00:00.000000", "stats": {"nfiles": 5200, "original_size": 468000600}},
         {"name": "nas-2026-12-22", "start": "2026-12-22T03:00:00.000000", "stats": {"nfiles": 5210, "original_size": 468900600}},
         {"name": "nas-2026-12-23", "start": "2026-12-23T03:00:00.000000", "stats": {"nfiles": 5230, "original_size": 470700600}},
         {"name": "nas-2026-12-24", "start": "2026-12-24T03:00:00.000000", "stats": {"nfiles": 0, "original_size": 600}},
         {"name": "nas-2026-12-25", "start": "2026-12-25T03:00:00.000000", "stats": {"nfiles": 0, "original_size": 600}}]
        }
  sizes: {status: absent}
