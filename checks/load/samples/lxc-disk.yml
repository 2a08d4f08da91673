about: an LXC guest waits for its disk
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
      some avg10=1.00 avg60=1.00 avg300=1.00 total=73400211
      full avg10=0.00 avg60=0.00 avg300=0.00 total=73400211
  own_io:
    exit: 0
    stdout: |
      some avg10=88.00 avg60=88.00 avg300=88.00 total=73400211
      full avg10=80.00 avg60=80.00 avg300=80.00 total=73400211
