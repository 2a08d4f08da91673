about: not a repository
origin: made
now: '2026-11-22T06:30:00Z'
params:
  git_repos:
  - /srv/app
samples:
  compare:
    each:
    - name: /srv/app
      exit: 1
      stderr: |
        /srv/app is not a git repository that root can read
