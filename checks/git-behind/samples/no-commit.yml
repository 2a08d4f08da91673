about: git 2.39, a new repository
origin: made
now: 2026-11-22T13:40:00Z
params: {git: [sample]}
samples:
  compare:
    each:
    - name: sample
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: none
        tracked: none
        changes: 0
        error: it has no remote named origin
        url:
