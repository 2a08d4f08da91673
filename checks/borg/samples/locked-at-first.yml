about: a job is writing when the repository is first seen
origin: written
now: '2026-12-25T07:00:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 75
      stdout: ""
