about: two hosts back up the same path, and one has stopped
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
        [{"time": "2026-12-17T03:05:00Z", "hostname": "dns2", "paths": ["/etc"], "short_id": "a1bb4f7e"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "bf0b5006"},
         {"time": "2026-12-18T03:05:00Z", "hostname": "dns2", "paths": ["/etc"], "short_id": "014b4ad5"},
         {"time": "2026-12-19T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "b71ab0e0"},
         {"time": "2026-12-19T03:05:00Z", "hostname": "dns2", "paths": ["/etc"], "short_id": "8739393e"},
         {"time": "2026-12-20T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "57329dea"},
         {"time": "2026-12-20T03:05:00Z", "hostname": "dns2", "paths": ["/etc"], "short_id": "16f0525c"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "cf01a4af"},
         {"time": "2026-12-21T03:05:00Z", "hostname": "dns2", "paths": ["/etc"], "short_id": "b1c1f5bd"},
         {"time": "2026-12-22T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "4d5fa90a"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "a5a4e425"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "4d12543c"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "dns1", "paths": ["/etc"], "short_id": "b7e592a7"}]
  data:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        /srv/restic/data/3f/3f0a
