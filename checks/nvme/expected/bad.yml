state: crit
summary: "/dev/nvme0: critical warning: spare below its limit, reliability degraded, read-only; 9 media errors; spare blocks below their limit; 107% of its life used; /dev/nvme1: critical warning: temperature; /dev/nvme2: critical_warning is missing in the SMART log"
items:
  - name: /dev/nvme0
    state: crit
    text: "critical warning: spare below its limit, reliability degraded, read-only; 9 media errors; spare blocks below their limit; 107% of its life used"
  - name: /dev/nvme1
    state: warn
    text: "critical warning: temperature"
  - name: /dev/nvme2
    state: unknown
    text: critical_warning is missing in the SMART log
metrics:
  media_errors /dev/nvme0: 9.0
  media_errors /dev/nvme1: 0.0
  wear /dev/nvme0: 1.07
  wear /dev/nvme1: 0.02
  spare /dev/nvme0: 0.03
  spare /dev/nvme1: 1.0
  temperature /dev/nvme0: 39.0
  temperature /dev/nvme1: 85.0
