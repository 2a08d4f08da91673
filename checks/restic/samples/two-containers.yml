about: two containers back up the same path, and one has stopped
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
        [{"time": "2026-12-21T03:00:00Z", "hostname": "ef2d127de37b", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-21T03:14:24Z", "hostname": "4b227777d4dd", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-22T03:00:00Z", "hostname": "ef2d127de37b", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-22T03:14:24Z", "hostname": "4b227777d4dd", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "ef2d127de37b", "paths": ["/etc"], "id": "a4"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "ef2d127de37b", "paths": ["/etc"], "id": "a5"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "ef2d127de37b", "paths": ["/etc"], "id": "a6"}]
