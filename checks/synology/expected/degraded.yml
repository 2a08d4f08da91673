state: crit
summary: "pool reuse_1: degraded: a drive is missing; Drive 2: failing: status crashed, SMART failing; /volume1: on a degraded pool (this check is untested)"
items:
  - name: pool reuse_1
    state: crit
    text: "degraded: a drive is missing"
  - name: /volume1
    state: warn
    text: on a degraded pool
  - name: Drive 1
    state: ok
    text: "normal, Example NAS 4TB"
  - name: Drive 2
    state: crit
    text: "failing: status crashed, SMART failing"
metrics:
  used /volume1: 0.3128372863127592
  temperature Drive 1: 37.0
  temperature Drive 2: 38.0
