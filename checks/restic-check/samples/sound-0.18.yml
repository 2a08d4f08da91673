about: restic 0.18, no errors
origin: made
now: '2026-11-22T07:05:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  check:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        using temporary cache in /tmp/restic-check-cache-896912292
        load indexes
        check all packs
        check snapshots, trees and blobs
        [0:00] 100.00%  1 / 1 snapshots
        no errors were found
      stderr: ''
