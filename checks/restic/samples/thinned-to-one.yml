about: retention has left one daily snapshot of a job that has stopped
origin: written
now: '2026-12-27T03:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-11-30T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-07T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-14T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a4"}]
