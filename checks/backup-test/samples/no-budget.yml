about: a repository that an older version has declared
origin: written
now: '2027-01-01T02:15:00Z'
params:
  restic_repos: [{name: /srv/restic}]
samples:
  restic:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        running: no
        directory: /var/lib/opsdeck-backup-test/0/restic-22b7804b0743
