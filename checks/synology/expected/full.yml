state: crit
summary: "/volume1: 96% used (this check is untested)"
items:
  - name: pool reuse_1
    state: ok
    text: "normal, shr_with_1_disk_protect"
  - name: /volume1
    state: crit
    text: "96% used"
  - name: Drive 1
    state: ok
    text: "normal, Example NAS 4TB"
  - name: Drive 2
    state: ok
    text: "normal, Example NAS 4TB"
metrics:
  used /volume1: 0.9645816327976743
  temperature Drive 1: 37.0
  temperature Drive 2: 38.0
