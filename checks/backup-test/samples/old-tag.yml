about: restic-check has tested this repository before the upgrade
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
  opsdeck_tags: [restic-check]
samples:
  restic:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        running: no
        directory: /var/lib/opsdeck-backup-test/0/restic-22b7804b0743
