state: ok
summary: "2 guests backed up"
items:
  - name: guest 101
    state: ok
    text: "newest is from 2026-11-22T02:01:44Z"
  - name: guest 110
    state: ok
    text: "newest is from 2026-11-22T02:02:10Z"
metrics:
  archives: 3.0
  archives_size: 2357198848.0
  age: 17896.0
columns:
  guest 101: {id: guest/101, by: vzdump, last: 1795312904, days: "1795312900", size: 2147483648, backup: 1795312904}
  guest 110:
    id: guest/110
    by: vzdump
    last: 1795312930
    days: "1795226528 1795312928"
    size: 104857600
    backup: 1795312930
