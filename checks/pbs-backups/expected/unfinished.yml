state: crit
summary: "ct/110: newest is from 2026-11-19T07:00:00Z, more than 26 h ago; ct/111: no finished snapshot; ct/112: its first backup has not finished"
items:
  - name: ct/110
    state: crit
    text: "newest is from 2026-11-19T07:00:00Z, more than 26 h ago"
  - name: ct/111
    state: crit
    text: no finished snapshot
  - name: ct/112
    state: warn
    text: its first backup has not finished
columns:
  ct/110: {id: guest/110, by: pbs, last: 1795071600, days: "1795071600", size: 731906048, backup: 1795071600}
  ct/111: {id: guest/111, by: pbs, last: never, backup: never}
  ct/112: {id: guest/112, by: pbs, last: never, backup: never}
