about: up to date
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
        head: bd333e22b0ad9bfd6ba472015ec42e5f592a2751
        tracked: bd333e22b0ad9bfd6ba472015ec42e5f592a2751
        ahead: 0
        behind: 0
        changes: 0
        latest: bd333e22b0ad9bfd6ba472015ec42e5f592a2751
        url: /srv/git/app.git
