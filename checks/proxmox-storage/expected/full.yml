state: crit
summary: "local-lvm: 98% full, 18.6 GiB left; nas: not active: is it mounted and reachable?; local: 88% full, 11.2 GiB left"
items:
  - name: local
    state: warn
    text: "88% full, 11.2 GiB left"
  - name: local-lvm
    state: crit
    text: "98% full, 18.6 GiB left"
  - name: nas
    state: crit
    text: "not active: is it mounted and reachable?"
metrics:
  used local: 0.88
  used local-lvm: 0.975
  free local: 12000000000.0
  free local-lvm: 20000000000.0
