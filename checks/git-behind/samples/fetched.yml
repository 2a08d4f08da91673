about: fetched, but not merged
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
        head: 0b0cb1abbf2e1bf865fa33dc06078576c061d000
        tracked: b2cd23b53b5a43cedc55fa6f7e91690715e0901c
        ahead: 0
        behind: 1
        changes: 0
        latest: b2cd23b53b5a43cedc55fa6f7e91690715e0901c
        url: /srv/git/app.git
