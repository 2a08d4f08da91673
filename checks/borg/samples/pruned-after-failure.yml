about: a daily job has failed for 11 days, and prune has now left only the monthly archives
origin: written
now: '2026-12-31T00:00:00Z'
params:
  borg_repos: [/srv/borg]
previous: {repos: [{series: [{name: nas, newest: 1797735600, pause: 86400}]}]}
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {"archives": [
          {"name": "nas-2026-09-30", "time": "2026-09-30T03:00:00.000000"},
          {"name": "nas-2026-10-31", "time": "2026-10-31T03:00:00.000000"},
          {"name": "nas-2026-11-30", "time": "2026-11-30T03:00:00.000000"},
          {"name": "nas-2026-12-20", "time": "2026-12-20T03:00:00.000000"}]}
