state: warn
summary: "/dev/sda: 93% of its life used; /dev/sdb: 99% of its life used"
items:
  - name: /dev/sda
    state: warn
    text: "93% of its life used"
  - name: /dev/sdb
    state: warn
    text: "99% of its life used"
metrics:
  reallocated /dev/sda: 0.0
  reallocated /dev/sdb: 0.0
  wear /dev/sda: 0.93
  wear /dev/sdb: 0.99
  temperature /dev/sda: 31.0
  temperature /dev/sdb: 31.0
  power_on /dev/sda: 7200000.0
  power_on /dev/sdb: 7200000.0
