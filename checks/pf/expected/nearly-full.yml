state: warn
summary: "the state table is more than 80% full"
metrics:
  states: 850.0
  states_used: 0.85
valid_until: "2026-11-22T07:20:00Z"
