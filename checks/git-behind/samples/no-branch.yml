about: the remote no longer has the branch
origin: made
now: '2026-11-22T06:30:00Z'
params:
  git_repos:
  - name: /srv/app
    branch: release
samples:
  compare:
    each:
    - name: /srv/app
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: af5e133db3ec9170f953aa4563aa4aeda49c5f66
        tracked: none
        changes: 0
        latest: none
        url: /srv/git/app.git
