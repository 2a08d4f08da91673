about: the kernel counts one error under both csrow0 and rank0; ras-mc-ctl 0.6.8 printed its part from an inserted event
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  counters:
    exit: 0
    stdout: |
      /sys/devices/system/edac/mc/mc0/ce_count:1
      /sys/devices/system/edac/mc/mc0/ue_count:0
      /sys/devices/system/edac/mc/mc0/csrow0/ce_count:1
      /sys/devices/system/edac/mc/mc0/csrow0/ue_count:0
      /sys/devices/system/edac/mc/mc0/rank0/dimm_label:DIMM_A1
      /sys/devices/system/edac/mc/mc0/rank0/dimm_ce_count:1
      /sys/devices/system/edac/mc/mc0/rank0/dimm_ue_count:0
  ras:
    exit: 0
    stdout: "Memory controller events summary:\n\tCorrected on DIMM Label(s): 'DIMM_A1' location: 0:0:0:-1 errors: 1\n\nNo PCIe AER errors.\n\nNo Extlog errors.\n\nNo MCE errors.\n"
