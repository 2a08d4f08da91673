state: ok
summary: 5 archives in 1 series, the newest of each less than 3 days old; 1 suggestion
items:
- {name: nas, state: suggestion, text: "newest is from 2026-12-25T03:00:00Z, but may be empty: its size could not be measured"}
