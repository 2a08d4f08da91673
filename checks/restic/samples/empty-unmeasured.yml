about: an empty series stays an alarm while its next snapshot cannot be measured
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
previous:
  series:
  - {name: 'nas:/etc', repository: /srv/restic, size: 0}
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"}]
