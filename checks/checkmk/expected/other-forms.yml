state: crit
summary: "Mail spool: large; Load: high (5 min) today"
items:
- name: Plain
  state: ok
  text: nothing to measure
- name: Room
  state: ok
  text: pleasant
- name: Mail spool
  state: crit
  text: large
- name: Load
  state: warn
  text: high (5 min) today
