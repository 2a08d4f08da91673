about: each snapshot of standard input has a date in its name
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-22T03:00:00Z", "hostname": "nas", "paths": ["/db-2026-12-22.sql"], "id": "a0"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/db-2026-12-23.sql"], "id": "a1"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/db-2026-12-24.sql"], "id": "a2"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/db-2026-12-25.sql"], "id": "a3"}]
