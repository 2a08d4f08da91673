about: borg is a single binary
origin: written
now: '2027-01-01T02:15:00Z'
params:
  borg_repos: [{name: /srv/borg, test_gb: 20}]
samples:
  borg:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        running: no
        directory: /var/lib/opsdeck-backup-test/0/borg-22b7804b0743
        since: 1795313700
        outcome: passed
        tested: 1798766100
        restored: 3
        position: 0
        width: 0
        unread: library
        size: 0
        damaged:
        damaged_before: 0
        unrestorable:
