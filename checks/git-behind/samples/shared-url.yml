about: other accounts can change the URL, and none is declared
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
        head: 49434aa3909fe452b2ada59a83c8d1425530d242
        tracked: 49434aa3909fe452b2ada59a83c8d1425530d242
        ahead: 0
        behind: 0
        changes: 0
        error: other accounts can change the URL of its remote: declare it as url in fleet.yml
