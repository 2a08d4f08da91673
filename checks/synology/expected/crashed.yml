state: crit
summary: "pool reuse_1: crashed: its data is not accessible; /volume1: crashed; the system partition of DSM needs repair (this check is untested)"
items:
  - name: pool reuse_1
    state: crit
    text: "crashed: its data is not accessible"
  - name: /volume1
    state: crit
    text: crashed
  - name: Drive 1
    state: ok
    text: "normal, Example NAS 4TB"
  - name: Drive 2
    state: ok
    text: "normal, Example NAS 4TB"
metrics:
  used /volume1: 0.3128372863127592
  temperature Drive 1: 37.0
  temperature Drive 2: 38.0
