about: a repository without archives
origin: made
now: '2026-11-22T07:05:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives": [], "encryption": {"mode": "repokey"}, "repository": {"id": "826d", "last_modified": "2026-11-22T06:05:21.000000", "location": "/srv/borg"}}
