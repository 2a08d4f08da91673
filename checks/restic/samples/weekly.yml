about: a weekly set beside a daily one; both are on time
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos:
  - name: /srv/restic
    password_file: /etc/restic/pw
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-11-15T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "3fb7d10f"},
         {"time": "2026-11-22T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "072e0e17"},
         {"time": "2026-11-29T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "88de453d"},
         {"time": "2026-12-06T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "cb48f6e2"},
         {"time": "2026-12-13T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "2d59fc26"},
         {"time": "2026-12-19T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "60151cc7"},
         {"time": "2026-12-20T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "72e32d08"},
         {"time": "2026-12-20T03:05:00Z", "hostname": "nas", "paths": ["/srv/photos"], "short_id": "37a16a7d"},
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
