about: the machine that made the newest archive had its clock a day ahead
origin: written
now: '2026-11-22T07:05:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives": [{"name": "nas-2026-11-23", "time": "2026-11-23T06:05:21.000000"}], "repository": {"location": "/srv/borg"}}
