about: a disk that only the system arrays used is gone
origin: written
now: '2026-11-22T06:40:00Z'
previous:
  arrays:
    - name: md9
      system: true
      working: 4
samples:
  mdstat:
    exit: 0
    stdout: |
      Personalities : [raid1] [raid6] [raid5] [raid4]
      md1 : active raid5 sda3[0] sdc3[2] sdb3[1]
            7794127232 blocks super 1.0 level 5, 512k chunk, algorithm 2 [3/3] [UUU]

      md13 : active raid1 sda4[0] sdc4[2] sdb4[1]
            458880 blocks super 1.0 [24/3] [UUU_____________________]

      md9 : active raid1 sda1[0] sdc1[2] sdb1[1]
            530048 blocks super 1.0 [24/3] [UUU_____________________]

      unused devices: <none>
