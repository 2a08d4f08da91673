about: the remote has a commit that was not fetched, so git status does not know it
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
        head: a67d6117c760229fc2824bff78d5125d57a55ec1
        tracked: a67d6117c760229fc2824bff78d5125d57a55ec1
        ahead: 0
        behind: 0
        changes: 0
        latest: 0e7c85ab95f4c9ff20d1bb8157a17863c57964fb
        url: /srv/git/app.git
