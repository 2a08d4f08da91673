state: crit
summary: "not running: shop"
items:
  - name: home
    state: ok
    text: 3 running
  - name: shop
    state: crit
    text: has no containers
metrics:
  projects: 1.0
  running: 3.0
