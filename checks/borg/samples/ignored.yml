about: an old series that is no longer made
origin: written                                   # borg-list(1), --json
now: '2026-11-22T07:05:00Z'
params:
  borg_repos: [/srv/borg]
  borg_ignore: [old]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives": [
          {"archive": "nas", "id": "0f", "name": "nas", "start": "2026-11-22T02:05:20.000000", "time": "2026-11-22T02:05:20.000000"},
          {"archive": "old", "id": "0e", "name": "old", "start": "2024-11-22T02:05:20.000000", "time": "2024-11-22T02:05:20.000000"}],
         "encryption": {"mode": "repokey"},
         "repository": {"id": "826d", "last_modified": "2026-11-22T02:05:21.000000", "location": "/srv/borg"}}
