about: one commit not pushed, one behind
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
        head: 89f99c391af33ae1d48600291b0b18139d84d867
        tracked: d719da3b9f63c6882eb4d89f52fc6e2f997aebec
        ahead: 1
        behind: 1
        changes: 0
        latest: d719da3b9f63c6882eb4d89f52fc6e2f997aebec
        url: /srv/git/app.git
