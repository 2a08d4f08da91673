state: warn
summary: "/volume1: 89% used (this check is untested)"
items:
  - name: pool reuse_1
    state: ok
    text: being scrubbed
  - name: /volume1
    state: warn
    text: "89% used"
  - name: Drive 1
    state: ok
    text: "normal, Example NAS 4TB"
  - name: Drive 2
    state: ok
    text: "normal, Example NAS 4TB"
metrics:
  used /volume1: 0.8863723112194845
  temperature Drive 1: 37.0
  temperature Drive 2: 38.0
