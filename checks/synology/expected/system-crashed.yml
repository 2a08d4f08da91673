state: crit
summary: "the system partition of DSM has crashed; /volume1: read-only (this check is untested)"
items:
  - name: pool reuse_1
    state: ok
    text: "normal, shr_with_1_disk_protect"
  - name: /volume1
    state: crit
    text: read-only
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
