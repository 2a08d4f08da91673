about: a commit that was not pushed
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
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 1
        behind: 0
        changes: 0
        latest: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        url: /srv/git/app.git
