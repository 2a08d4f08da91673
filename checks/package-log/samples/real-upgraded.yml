about: "dpkg 1.21 has upgraded a package on a host in the time zone of Berlin"
origin: made
now: "2027-01-01T09:02:53Z"
params:
  name: web1
samples:
  upgrades:
    exit: 0
    stdout: |
      2027-01-01 10:02:52 upgrade shop:all 1.0 1:1.1-2
  zone:
    exit: 0
    stdout: |
      +0100
