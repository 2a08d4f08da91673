about: archive names with a counter, or with a date in another form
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
        [{"name": "root-804-2026-12-21T03:00:00", "start": "2026-12-21T03:00:00.000000", "time": "2026-12-21T03:00:00.000000"},
         {"name": "root-828-2026-12-22T03:00:00", "start": "2026-12-22T03:00:00.000000", "time": "2026-12-22T03:00:00.000000"},
         {"name": "root-852-2026-12-23T03:00:00", "start": "2026-12-23T03:00:00.000000", "time": "2026-12-23T03:00:00.000000"},
         {"name": "root-876-2026-12-24T03:00:00", "start": "2026-12-24T03:00:00.000000", "time": "2026-12-24T03:00:00.000000"},
         {"name": "root-900-2026-12-25T03:00:00", "start": "2026-12-25T03:00:00.000000", "time": "2026-12-25T03:00:00.000000"}]
        }
  info:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "root-804-2026-12-21T03:00:00", "start": "2026-12-21T03:00:00.000000", "stats": {"nfiles": 4100, "original_size": 369000600}},
         {"name": "root-828-2026-12-22T03:00:00", "start": "2026-12-22T03:00:00.000000", "stats": {"nfiles": 4100, "original_size": 369000600}},
         {"name": "root-852-2026-12-23T03:00:00", "start": "2026-12-23T03:00:00.000000", "stats": {"nfiles": 4100, "original_size": 369000600}},
         {"name": "root-876-2026-12-24T03:00:00", "start": "2026-12-24T03:00:00.000000", "stats": {"nfiles": 4100, "original_size": 369000600}},
         {"name": "root-900-2026-12-25T03:00:00", "start": "2026-12-25T03:00:00.000000", "stats": {"nfiles": 4100, "original_size": 369000600}}]
        }
  sizes: {status: absent}
