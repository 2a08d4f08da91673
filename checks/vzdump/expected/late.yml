state: crit
summary: "no backup of guest 102; guest 101: newest is from 2026-11-22T02:01:44Z, more than 26 h ago; guest 110: newest is from 2026-11-22T02:02:10Z, more than 26 h ago"
items:
  - name: guest 101
    state: crit
    text: "newest is from 2026-11-22T02:01:44Z, more than 26 h ago"
  - name: guest 110
    state: crit
    text: "newest is from 2026-11-22T02:02:10Z, more than 26 h ago"
  - name: guest 102
    state: crit
    text: no backup
metrics:
  archives: 3.0
  archives_size: 2357198848.0
columns:
  guest 101: {id: guest/101, by: vzdump, last: 1795312904, days: "1795312900", size: 2147483648, backup: 1795312904}
  guest 110:
    id: guest/110
    by: vzdump
    last: 1795312930
    days: "1795226528 1795312928"
    size: 104857600
    backup: 1795312930
  guest 102: {id: guest/102, by: vzdump, last: never, backup: never}
