state: crit
summary: the dump directory /mnt/backup/dump is missing
items:
  - name: guest 101
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
