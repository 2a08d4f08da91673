about: "only root may read the log of dpkg 1.21"
origin: made
now: "2027-01-01T09:02:53Z"
params:
  name: web1
samples:
  upgrades:
    exit: 2
    stderr: |
      /usr/bin/grep: /var/log/dpkg.log: Permission denied
  zone:
    exit: 0
    stdout: |
      +0100
