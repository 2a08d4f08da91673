about: the job got another path; the old set stays in the repository
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos:
  - {name: /srv/restic, password_file: /etc/restic/pw}
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-16T03:00:00Z", "hostname": "nas", "paths": ["/etc", "/home"], "short_id": "ab43f8e7"},
         {"time": "2026-12-17T03:00:00Z", "hostname": "nas", "paths": ["/etc", "/home"], "short_id": "840e0d71"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc", "/home"], "short_id": "de2fbb15"},
         {"time": "2026-12-19T03:00:00Z", "hostname": "nas", "paths": ["/etc", "/home"], "short_id": "913b7013"},
         {"time": "2026-12-20T03:00:00Z", "hostname": "nas", "paths": ["/etc", "/home"], "short_id": "1c97022c"},
         {"time": "2026-12-21T03:05:00Z", "hostname": "nas", "paths": ["/etc", "/home", "/srv"], "short_id": "eb269160"},
         {"time": "2026-12-22T03:05:00Z", "hostname": "nas", "paths": ["/etc", "/home", "/srv"], "short_id": "273612ee"},
         {"time": "2026-12-23T03:05:00Z", "hostname": "nas", "paths": ["/etc", "/home", "/srv"], "short_id": "0ef200cf"},
         {"time": "2026-12-24T03:05:00Z", "hostname": "nas", "paths": ["/etc", "/home", "/srv"], "short_id": "4d2ac22d"},
         {"time": "2026-12-25T03:05:00Z", "hostname": "nas", "paths": ["/etc", "/home", "/srv"], "short_id": "bd5c2367"}]
  data:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        /srv/restic/data/3f/3f0a
