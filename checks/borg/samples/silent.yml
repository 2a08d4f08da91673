about: borg prints nothing
origin: written
now: '2026-11-22T07:05:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
