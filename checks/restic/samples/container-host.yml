about: restic runs in a container, whose id is the host name and changes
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
        [{"time": "2026-12-20T03:25:00Z", "hostname": "ef2d127de37b", "paths": ["/data"], "short_id": "9f5385f3"},
         {"time": "2026-12-21T03:20:00Z", "hostname": "4b227777d4dd", "paths": ["/data"], "short_id": "3e73b026"},
         {"time": "2026-12-22T03:15:00Z", "hostname": "4e07408562be", "paths": ["/data"], "short_id": "53d96207"},
         {"time": "2026-12-23T03:10:00Z", "hostname": "d4735e3a265e", "paths": ["/data"], "short_id": "2c753c09"},
         {"time": "2026-12-24T03:05:00Z", "hostname": "6b86b273ff34", "paths": ["/data"], "short_id": "ff734c84"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "5feceb66ffc8", "paths": ["/data"], "short_id": "c858cd37"}]
  data:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        /srv/restic/data/3f/3f0a
