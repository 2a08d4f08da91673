about: damage stays reported although the last test was put off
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
        outcome: busy
        tested: 1798766100
        restored: 3
        position: 8192
        width: 4096
        unread:
        size: 0
        damaged: 1798510500
        damaged_before: 8193
        unrestorable:
