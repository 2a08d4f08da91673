about: a sleeping disk has not passed
origin: written
now: '2026-11-22T06:00:00Z'
params:
  disks:
  - /dev/sdc
samples:
  disks:
    each:
    - name: /dev/sdc
      exit: 2
      stdout: |
        {"smartctl": {"messages": [{"string": "Device is in STANDBY mode, exit(2)", "severity": "information"}]}}
  members:
    each: []
  scan:
    status: absent
