state: crit
summary: "b: 96% full, 37.3 GiB left; c: unable to open chunk store 'c' at \"/mnt/c/.chunks\" - No such file or directory (os error 2); a: 88% full, 465.7 GiB left; d: not mounted (removable); and 1 more"
items:
  - name: a
    state: warn
    text: "88% full, 465.7 GiB left"
  - name: b
    state: crit
    text: "96% full, 37.3 GiB left"
  - name: c
    state: crit
    text: "unable to open chunk store 'c' at \"/mnt/c/.chunks\" - No such file or directory (os error 2)"
  - name: d
    state: warn
    text: not mounted (removable)
  - name: e
    state: unknown
    text: its size is missing in the answer
metrics:
  used a: 0.875
  used b: 0.96
columns:
  a: {by: pbs, used: 0.875}
  b: {by: pbs, used: 0.96}
  c: {by: pbs}
  d: {by: pbs}
  e: {by: pbs}
