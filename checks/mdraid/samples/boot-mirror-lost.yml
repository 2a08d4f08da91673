about: a disk has died; the spare has made the data array whole, but not the mirror for /boot
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mdstat:
    exit: 0
    stdout: |
      Personalities : [raid1] [raid6] [raid5] [raid4]
      md1 : active raid5 sda2[0] sdb2[1] sdd2[3]
            7794127232 blocks super 1.2 [3/3] [UUU]

      md0 : active raid1 sda1[0] sdb1[1] sdd1[3]
            1046528 blocks super 1.2 [4/3] [UUU_]

      unused devices: <none>
