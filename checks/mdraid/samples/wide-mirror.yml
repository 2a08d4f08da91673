about: a mirror of four disks has lost one, which is already removed
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mdstat:
    exit: 0
    stdout: |
      Personalities : [raid1]
      md0 : active raid1 sda2[0] sdb2[1] sdc2[2]
            1046528 blocks super 1.2 [4/3] [UUU_]

      unused devices: <none>
