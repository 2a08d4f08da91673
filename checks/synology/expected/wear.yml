state: warn
summary: "pool reuse_1: needs attention; Drive 1: too many bad sectors; Drive 2: near the end of its life (4%); Drive 3: hotter than 55 °C; and 1 more (this check is untested)"
items:
  - name: pool reuse_1
    state: warn
    text: needs attention
  - name: /volume1
    state: ok
    text: "below 85% used"
  - name: Drive 1
    state: warn
    text: too many bad sectors
  - name: Drive 2
    state: warn
    text: "near the end of its life (4%)"
  - name: Drive 3
    state: warn
    text: "hotter than 55 °C"
  - name: Drive 4
    state: warn
    text: SMART warning
  - name: Drive 4
    state: ok
    text: not in use
metrics:
  used /volume1: 0.3128372863127592
  temperature Drive 1: 37.0
  temperature Drive 2: 38.0
  temperature Drive 3: 61.0
  temperature Drive 4: 40.0
