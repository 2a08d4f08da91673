about: restic 0.18, a pack truncated to 0 bytes
origin: made
now: '2026-11-22T07:05:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  check:
    each:
    - name: /srv/restic
      exit: 1
      stdout: |
        using temporary cache in /tmp/restic-check-cache-3281702238
        load indexes
        check all packs
        check snapshots, trees and blobs
        [0:00] 100.00%  1 / 1 snapshots
      stderr: |
        pack 31f2dd96f1a3e56abb1755f53fabede0f895a420817bbe66dd9e1f961ff0f27c: unexpected file size: got 0, expected 147

        The repository contains damaged pack files. These damaged files must be removed to repair the repository. This can be done using the following commands. Please read the troubleshooting guide at https://restic.readthedocs.io/en/stable/077_troubleshooting.html first.

        restic repair packs 31f2dd96f1a3e56abb1755f53fabede0f895a420817bbe66dd9e1f961ff0f27c
        restic repair snapshots --forget

        Damaged pack files can be caused by backend problems, hardware problems or bugs in restic. Please open an issue at https://github.com/restic/restic/issues/new/choose for further troubleshooting!
        Fatal: repository contains errors
