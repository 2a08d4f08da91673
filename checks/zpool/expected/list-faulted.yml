state: crit
summary: "old: FAULTED; text: ran into its time limit; zpool status failed (no output): only the list of pools was checked"
items:
  - name: tank
    state: ok
    text: ONLINE
  - name: old
    state: crit
    text: FAULTED
metrics:
  used tank: 0.5
  fragmentation tank: 0.12
valid_until: "2026-11-22T07:00:00Z"
