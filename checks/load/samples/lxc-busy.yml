about: an LXC guest causes the load itself
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  loadavg:
    exit: 0
    stdout: |
      11.40 10.92 10.15 9/1840 5521
  cpus:
    exit: 0
    stdout: |
      2,5
  since:
    status: absent
  container:
    exit: 0
    stdout: |
      lxc
  own_cpu:
    exit: 0
    stdout: |
      some avg10=96.00 avg60=96.00 avg300=96.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  own_io:
    exit: 0
    stdout: |
      some avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
