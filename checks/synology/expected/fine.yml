state: ok
summary: "2 drives, 1 pool and 1 volume normal (this check is untested)"
items:
  - name: pool reuse_1
    state: ok
    text: "normal, shr_with_1_disk_protect"
  - name: /volume1
    state: ok
    text: "below 85% used"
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
