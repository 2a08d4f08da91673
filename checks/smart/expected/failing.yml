state: crit
summary: "/dev/sda: SMART says that it is failing: copy its data and replace it; below its limit: Raw_Read_Error_Rate; 12 sectors cannot be read (pending); 12 sectors uncorrectable; 2000 sectors reallocated; /dev/nvme0: critical warning: spare below its limit, reliability degraded; 31 media errors; spare blocks below their limit; 104% of its life used; /dev/sdb: 3 sectors cannot be read (pending); the last ..."
items:
  - name: /dev/sda
    state: crit
    text: "SMART says that it is failing: copy its data and replace it; below its limit: Raw_Read_Error_Rate; 12 sectors cannot be read (pending); 12 sectors uncorrectable; 2000 sectors reallocated"
  - name: /dev/sdb
    state: warn
    text: "3 sectors cannot be read (pending); the last self-test failed: Completed: read failure"
  - name: /dev/sdc
    state: warn
    text: "was below its limit: End-to-End_Error; 96% of its life used; hotter than 80 °C"
  - name: /dev/sdd
    state: warn
    text: "15 grown defects; 2 uncorrected errors"
  - name: /dev/nvme0
    state: crit
    text: "critical warning: spare below its limit, reliability degraded; 31 media errors; spare blocks below their limit; 104% of its life used"
  - name: /dev/nvme1
    state: warn
    text: "critical warning: temperature"
metrics:
  reallocated /dev/sda: 2000.0
  reallocated /dev/sdb: 0.0
  reallocated /dev/sdc: 0.0
  pending /dev/sda: 12.0
  pending /dev/sdb: 3.0
  pending /dev/sdc: 0.0
  uncorrectable /dev/sda: 12.0
  uncorrectable /dev/sdb: 0.0
  uncorrectable /dev/sdc: 0.0
  uncorrectable /dev/sdd: 2.0
  reported_uncorrect /dev/sda: 0.0
  reported_uncorrect /dev/sdb: 0.0
  reported_uncorrect /dev/sdc: 0.0
  command_timeout /dev/sda: 1.0
  command_timeout /dev/sdb: 1.0
  command_timeout /dev/sdc: 1.0
  crc_errors /dev/sda: 0.0
  crc_errors /dev/sdb: 0.0
  crc_errors /dev/sdc: 0.0
  media_errors /dev/nvme0: 31.0
  media_errors /dev/nvme1: 0.0
  grown_defects /dev/sdd: 15.0
  wear /dev/sdc: 0.96
  wear /dev/nvme0: 1.04
  wear /dev/nvme1: 0.02
  spare /dev/nvme0: 0.04
  spare /dev/nvme1: 1.0
  temperature /dev/sda: 34.0
  temperature /dev/sdb: 34.0
  temperature /dev/sdc: 83.0
  temperature /dev/sdd: 34.0
  temperature /dev/nvme0: 34.0
  temperature /dev/nvme1: 34.0
  power_on /dev/sda: 43200000.0
  power_on /dev/sdb: 43200000.0
  power_on /dev/sdc: 43200000.0
  power_on /dev/sdd: 43200000.0
  power_on /dev/nvme0: 43200000.0
  power_on /dev/nvme1: 43200000.0
