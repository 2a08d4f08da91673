about: a repository without snapshots
origin: made
now: '2026-11-22T02:51:38Z'
params:
  restic_repos: [/tmp/empty]
samples:
  snapshots:
    each:
    - name: /tmp/empty
      exit: 0
      stdout: |
        []
