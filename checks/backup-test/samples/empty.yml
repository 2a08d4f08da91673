about: the newest snapshot has no files
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos:
  - {name: /srv/restic, test_gb: 1}
samples:
  restic:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        running: no
        directory: /var/lib/opsdeck-backup-test/0/restic-22b7804b0743
        since: 1798167600
        outcome: empty
        restored: 0
