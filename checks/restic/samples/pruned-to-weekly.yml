about: only the memory of earlier sweeps shows that the job was daily
origin: written
now: '2026-12-27T03:00:00Z'
params:
  restic_repos: [/srv/restic]
previous:
  series:
  - name: nas:/etc
    repository: /srv/restic
    seen: [499419, 499443, 499467, 499491]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-04T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-11T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"}]
