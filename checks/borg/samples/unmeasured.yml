about: neither command could measure the archives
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
    - {name: /srv/borg, exit: 1, stdout: ''}
  sizes:
    each:
    - {name: /srv/borg, exit: 1, stdout: ''}
