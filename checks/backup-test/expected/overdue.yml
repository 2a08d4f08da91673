state: warn
summary: "/srv/restic: no test has finished since 2026-12-24: it needs more than 60 minutes: raise backup_test_minutes"
items:
  - name: /srv/restic
    state: warn
    text: "no test has finished since 2026-12-24: it needs more than 60 minutes: raise backup_test_minutes"
