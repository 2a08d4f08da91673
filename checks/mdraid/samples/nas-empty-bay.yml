about: a Synology with four bays has three disks, and mdadm calls its system array degraded
origin: written
now: '2026-11-22T06:40:00Z'
params:
  md_arrays:
    - md0
samples:
  mdstat:
    exit: 0
    stdout: |
      Personalities : [raid1] [raid6] [raid5] [raid4]
      md2 : active raid5 sata1p3[0] sata2p3[1] sata3p3[2]
            7794127232 blocks super 1.2 [3/3] [UUU]

      md0 : active raid1 sata1p1[0] sata2p1[1] sata3p1[2]
            8388544 blocks super 1.2 [4/3] [UUU_]

      unused devices: <none>
  detail:
    each:
      - name: md0
        exit: 0
        stdout: |
          /dev/md0:
                       State : clean, degraded
