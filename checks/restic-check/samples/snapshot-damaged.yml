about: restic 0.14, a snapshot file overwritten
origin: made
now: 2026-11-22T13:40:00Z
params: {restic_repos: [/srv/restic]}
samples:
  check:
    each:
    - name: /srv/restic
      exit: 1
      stdout: |2
        using temporary cache in /srv/cache/restic-check-cache-1685371234
        create exclusive lock for repository
        load indexes
        check all packs
        check snapshots, trees and blobs
        error: load <snapshot/10c05635f6>: invalid data returned
        [0:00] 100.00%  2 / 2 snapshots

        Fatal: repository contains errors
