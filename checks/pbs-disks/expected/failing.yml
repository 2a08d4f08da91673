state: crit
summary: "sda: SMART says that it is failing: replace it; nvme0n1: 96% of its life used; sdb: no health from SMART: a virtual disk, or behind a RAID controller?"
items:
  - name: sda
    state: crit
    text: "SMART says that it is failing: replace it"
  - name: sdb
    state: unknown
    text: "no health from SMART: a virtual disk, or behind a RAID controller?"
  - name: nvme0n1
    state: warn
    text: "96% of its life used"
metrics:
  wear nvme0n1: 0.96
