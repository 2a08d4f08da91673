about: at the first look, a set has had no snapshot for more than a year
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos:
  - {name: /srv/restic, password_file: /etc/restic/pw}
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2025-10-28T03:05:00Z", "hostname": "oldpi", "paths": ["/home"], "short_id": "98a63413"},
         {"time": "2025-10-29T03:05:00Z", "hostname": "oldpi", "paths": ["/home"], "short_id": "a4751b4a"},
         {"time": "2025-10-30T03:05:00Z", "hostname": "oldpi", "paths": ["/home"], "short_id": "7dff3eea"},
         {"time": "2025-10-31T03:05:00Z", "hostname": "oldpi", "paths": ["/home"], "short_id": "5f8fda52"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "add39e38"},
         {"time": "2026-12-22T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "9799131b"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "f55ec046"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "34310848"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "3ed1f6d7"}]
  data:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        /srv/restic/data/3f/3f0a
