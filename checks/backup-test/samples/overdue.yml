about: no test has fitted into its time for a week
origin: written
now: '2027-01-01T02:15:00Z'
params:
  restic_repos: [{name: /srv/restic, test_gb: 20}]
samples:
  restic:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        running: no
        directory: /var/lib/opsdeck-backup-test/0/restic-22b7804b0743
        since: 1795313700
        outcome: time
        tested: 1798078500
        restored: 3
        position: 8192
        width: 4096
        unread:
        size: 200000000000
        damaged:
        damaged_before: 0
        unrestorable:
