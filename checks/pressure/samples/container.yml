about: the node's disks are busy, but this container lacks memory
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
    exit: 0
    stdout: |
      some avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  own_memory:
    exit: 0
    stdout: |
      some avg10=60.00 avg60=60.00 avg300=60.00 total=73400211
      full avg10=55.00 avg60=55.00 avg300=55.00 total=73400211
  own_io:
    exit: 0
    stdout: |
      some avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  loadavg:
    status: absent
  diskstats:
    status: absent
