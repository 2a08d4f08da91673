about: a snapshot by hand does not change a weekly schedule
origin: written
now: '2026-12-31T03:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-04T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-11T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-24T15:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a4"}]
