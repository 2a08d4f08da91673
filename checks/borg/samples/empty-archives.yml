about: 'the newest archives hold no files: the source was not mounted'
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos:
  - {name: /srv/borg, password_file: /etc/borg/pw}
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "nas-2026-12-21", "id": "a0", "time": "2026-12-21T03:00:00.000000"},
         {"name": "nas-2026-12-22", "id": "a1", "time": "2026-12-22T03:00:00.000000"},
         {"name": "nas-2026-12-23", "id": "a2", "time": "2026-12-23T03:00:00.000000"},
         {"name": "nas-2026-12-24", "id": "a3", "time": "2026-12-24T03:00:00.000000"},
         {"name": "nas-2026-12-25", "id": "a4", "time": "2026-12-25T03:00:00.000000"}]
        }
  sizes:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        a0 468000000 whole
        a1 468900000 whole
        a2 470700000 whole
        a3 0 whole
        a4 0 whole
