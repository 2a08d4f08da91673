state: crit
summary: "lab/pool: data 95% full; groups: was not run"
items:
  - name: lab/data
    state: ok
    text: volume
  - name: lab/pool
    state: crit
    text: "data 95% full"
metrics:
  data lab/pool: 0.95
  metadata lab/pool: 0.11230000000000001
