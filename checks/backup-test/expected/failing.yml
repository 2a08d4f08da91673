state: warn
summary: "/srv/restic: no test has finished since 2026-12-29: see /var/lib/opsdeck-backup-test/0/restic-22b7804b0743/log"
items:
  - name: /srv/restic
    state: warn
    text: "no test has finished since 2026-12-29: see /var/lib/opsdeck-backup-test/0/restic-22b7804b0743/log"
