about: on Sunday, a job for Monday to Friday is on time
origin: written
now: '2026-12-27T21:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-14T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-15T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-16T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-17T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a4"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a5"},
         {"time": "2026-12-22T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a6"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a7"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a8"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a9"}]
