about: an old upgrade, and one just now
origin: written
now: "2026-11-22T01:00:00Z"
samples:
  upgrades:
    exit: 0
    stdout: |
      2026-11-03 06:12:40 upgrade tzdata:all 2026a-0+deb12u1 2026b-0+deb12u1
      2026-11-22 01:59:30 upgrade openssh-server:amd64 1:9.2p1-2 1:9.3p1-1
  zone:
    exit: 0
    stdout: |
      +0100
