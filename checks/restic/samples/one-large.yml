about: one unusually large snapshot is not the norm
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
        [{"time": "2026-12-22T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"}]
  sizes:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        a0 50000 whole
        a1 50000 whole
        a2 9000000 whole
        a3 50000 whole
