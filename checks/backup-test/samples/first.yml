about: the first test has just begun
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
        running: yes
        directory: /var/lib/opsdeck-backup-test/0/restic-22b7804b0743
        since: 1798769700
