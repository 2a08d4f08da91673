about: a job has left its lock behind
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos: [/srv/borg]
previous:
  repos:
  - {name: /srv/borg, archives: 3, locked_since: 1797994800}
  series:
  - {name: nas, repository: /srv/borg, newest: 1797908400, limit: 93600}
samples:
  list:
    each:
    - name: /srv/borg
      exit: 75
      stdout: ""
