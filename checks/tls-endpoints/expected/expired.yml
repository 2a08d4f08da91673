state: crit
summary: 'old.home.example: certificate expired on 2026-04-01'
items:
- name: old.home.example
  state: crit
  text: certificate expired on 2026-04-01
metrics:
  left old.home.example: -20329200.0
columns:
  old.home.example: {ends: 1775001600, issuer: Home CA}
