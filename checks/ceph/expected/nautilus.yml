state: warn
summary: "the monitors c are not in the quorum; osd.0 is 83% full: at 95% the cluster stops writing"
metrics:
  osds_up: 4.0
  used: 0.1
  fullest: 0.8340000000000001
