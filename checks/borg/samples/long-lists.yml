about: the recorded size counts where a list of files was too long, and otherwise the list does
origin: written
now: '2026-12-25T07:00:00Z'
params: {borg_repos: [/srv/borg]}
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "mail-2026-12-24", "id": "a0", "time": "2026-12-24T03:00:00.000000"},
         {"name": "mail-2026-12-25", "id": "a1", "time": "2026-12-25T03:00:00.000000"},
         {"name": "db-2026-12-25", "id": "a2", "time": "2026-12-25T03:00:00.000000"}]}
  info:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives":
        [{"name": "mail-2026-12-24", "stats": {"nfiles": 2000000, "original_size": 90000000000}},
         {"name": "mail-2026-12-25", "stats": {"nfiles": 300000, "original_size": 12000000000}},
         {"name": "db-2026-12-25", "stats": {"nfiles": 1, "original_size": 600}}]}
  sizes:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        a0 9000000000 partial
        a1 9000000000 partial
        a2 0 whole
