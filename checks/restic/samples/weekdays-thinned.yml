about: a job for working days that begin on Sunday in UTC keeps five daily snapshots
origin: written
now: '2026-12-27T15:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-03T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-10T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-17T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-20T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-21T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a4"},
         {"time": "2026-12-22T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a5"},
         {"time": "2026-12-23T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a6"},
         {"time": "2026-12-24T21:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a7"}]
