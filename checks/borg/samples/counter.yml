about: archive names with a counter, or with a date in another form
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
        [{"name": "root-804-2026-12-21T03:00:00", "id": "a0", "time": "2026-12-21T03:00:00.000000"},
         {"name": "root-828-2026-12-22T03:00:00", "id": "a1", "time": "2026-12-22T03:00:00.000000"},
         {"name": "root-852-2026-12-23T03:00:00", "id": "a2", "time": "2026-12-23T03:00:00.000000"},
         {"name": "root-876-2026-12-24T03:00:00", "id": "a3", "time": "2026-12-24T03:00:00.000000"},
         {"name": "root-900-2026-12-25T03:00:00", "id": "a4", "time": "2026-12-25T03:00:00.000000"}]
        }
  sizes:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        a0 369000000 whole
        a1 369000000 whole
        a2 369000000 whole
        a3 369000000 whole
        a4 369000000 whole
