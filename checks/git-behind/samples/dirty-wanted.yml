about: changed files, which the params allow
origin: made
now: '2026-11-22T06:30:00Z'
params:
  git_repos:
  - name: /srv/app
    dirty: true
samples:
  compare:
    each:
    - name: /srv/app
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 2475e0c6f5ab36b9094174ff3441443e4162912f
        tracked: 2475e0c6f5ab36b9094174ff3441443e4162912f
        ahead: 0
        behind: 0
        changes: 2
        latest: 2475e0c6f5ab36b9094174ff3441443e4162912f
        url: /srv/git/app.git
