about: a job is writing, so the previous facts stand
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos: [/srv/borg]
  borg_series: [nas]
previous:
  repos:
  - {name: /srv/borg, archives: 3}
  series:
  - {name: nas, repository: /srv/borg, newest: 1798081200, limit: 93600}
samples:
  list:
    each:
    - name: /srv/borg
      exit: 75
      stdout: ""
