about: restic 0.14, a pack truncated to 0 bytes
origin: made
now: '2026-11-22T07:05:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  check:
    each:
    - name: /srv/restic
      exit: 1
      stdout: |+
        using temporary cache in /tmp/restic-check-cache-1396709385
        load indexes
        check all packs
        check snapshots, trees and blobs
        [0:00] 100.00%  2 / 2 snapshots

      stderr: |
        pack 2af741347bfa10a34823508500f9c4381ae91f034a3d9fb5017a828b3eed3468: unexpected file size: got 0, expected 147
        Fatal: repository contains errors
