state: crit
summary: "pbs: 99% full, 4.7 GiB left"
items:
  - name: pbs
    state: crit
    text: "99% full, 4.7 GiB left"
  - name: san
    state: ok
    text: active
