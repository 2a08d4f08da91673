about: a daily set is days late; retention has left mostly weekly and monthly snapshots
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
        [{"time": "2026-08-31T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "6b97b872"},
         {"time": "2026-09-30T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "397f625d"},
         {"time": "2026-10-31T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "8c84439c"},
         {"time": "2026-11-22T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "0684c1e4"},
         {"time": "2026-11-29T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "d774cee2"},
         {"time": "2026-12-06T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "3c64e868"},
         {"time": "2026-12-13T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "a394070a"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "26202eed"},
         {"time": "2026-12-19T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "60151cc7"},
         {"time": "2026-12-20T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "72e32d08"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "short_id": "add39e38"}]
  data:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        /srv/restic/data/3f/3f0a
