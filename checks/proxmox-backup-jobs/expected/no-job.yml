state: crit
summary: "no backup job is enabled; no job backs up 100 (vm0), 101 (vm1), 102 (vm2), 103 (vm3), 104 (vm4), 105 (vm5), 106 (vm6), 107 (vm7) and 3 more"
metrics:
  jobs: 0.0
  uncovered: 11.0
