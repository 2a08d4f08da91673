about: no load, but the disk has requests in progress
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  cpu:
    exit: 0
    stdout: |
      some avg10=1.00 avg60=1.00 avg300=1.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  memory:
    exit: 0
    stdout: |
      some avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  io:
    exit: 0
    stdout: |
      some avg10=91.00 avg60=91.00 avg300=91.00 total=73400211
      full avg10=88.00 avg60=88.00 avg300=88.00 total=73400211
  own_cpu:
    status: absent
  own_memory:
    status: absent
  own_io:
    status: absent
  loadavg:
    exit: 0
    stdout: |
      0.11 0.08 0.05 1/160 902
  diskstats:
    exit: 0
    stdout: |
      254 0 vda 4100 12 88000 950 7300 40 99000 2100 31 2600 3050
