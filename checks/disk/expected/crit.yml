state: crit
summary: "/: 100% full, 1 GiB left"
items:
  - name: /
    state: crit
    text: "100% full, 1 GiB left"
metrics:
  disk /: 0.9959793820892882
  free /: 1085440000.0
  inodes /: 0.028846919536590576
columns:
  /: {used: 0.995979382089288, free: 1085440000}
host_columns:
  disk: {value: 0.995979382089288, text: /}
