state: crit
summary: "sample: 100% full; stats: was not run"
items:
  - name: sample
    state: crit
    text: "100% full"
metrics:
  used sample: 0.9988868790872408
  unallocated sample: 2097152.0
valid_until: "2026-11-22T19:40:00Z"
