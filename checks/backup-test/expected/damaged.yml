state: crit
summary: "/srv/borg: data is damaged or missing, found on 2026-12-29: see /var/lib/opsdeck-backup-test/0/borg-22b7804b0743/log"
items:
  - name: /srv/borg
    state: crit
    text: "data is damaged or missing, found on 2026-12-29: see /var/lib/opsdeck-backup-test/0/borg-22b7804b0743/log"
