state: crit
summary: "/srv/restic: a file cannot be restored, found on 2027-01-01: see /var/lib/opsdeck-backup-test/0/restic-22b7804b0743/log"
items:
  - name: /srv/restic
    state: crit
    text: "a file cannot be restored, found on 2027-01-01: see /var/lib/opsdeck-backup-test/0/restic-22b7804b0743/log"
