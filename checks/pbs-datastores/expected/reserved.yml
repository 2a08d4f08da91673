state: crit
summary: "tank: 99% full, 4.7 GiB left"
items:
  - name: tank
    state: crit
    text: "99% full, 4.7 GiB left"
