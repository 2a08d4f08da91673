about: a changed and a new file
origin: made
now: '2026-11-22T06:30:00Z'
params:
  git_repos:
  - /srv/app
samples:
  compare:
    each:
    - name: /srv/app
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 13f0abc6ae76e2e0d7dccce2a1c44b39a2951e46
        tracked: 13f0abc6ae76e2e0d7dccce2a1c44b39a2951e46
        ahead: 0
        behind: 0
        changes: 2
        latest: 13f0abc6ae76e2e0d7dccce2a1c44b39a2951e46
        url: /srv/git/app.git
