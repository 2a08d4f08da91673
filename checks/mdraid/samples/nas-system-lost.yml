about: a disk of the data array has dropped out of the system array
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mdstat:
    exit: 0
    stdout: |
      Personalities : [raid1] [raid6] [raid5] [raid4]
      md1 : active raid5 sda3[0] sdb3[1] sdc3[2]
            7794127232 blocks super 1.2 [3/3] [UUU]

      md9 : active raid1 sda1[0] sdb1[1]
            530048 blocks super 1.2 [24/2] [UU______________________]

      unused devices: <none>
