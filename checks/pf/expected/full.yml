state: crit
summary: "the state table is more than 95% full; when it is full, new connections fail"
metrics:
  states: 970.0
  states_used: 0.97
valid_until: "2026-11-22T07:20:00Z"
