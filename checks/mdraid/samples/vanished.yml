about: the second array was not assembled at boot
origin: written
now: '2026-11-22T01:00:00Z'
params:
  md_arrays:
    - md0
previous:
  arrays:
    - name: md7
samples:
  mdstat:
    exit: 0
    stdout: "Personalities : [raid1] [raid6] [raid5] [raid4] \nmd0 : active raid1 sdb1[1] sda1[0]\n      1046528 blocks super 1.2 [2/2] [UU]\n      [=>...................]  check =  5.7% (59650/1046528) finish=0.2min speed=59650K/sec\n      \nunused devices: <none>\n"
  detail:
    each:
      - name: md0
        exit: 0
        stdout: "/dev/md0:\n           Version : 1.2\n     Creation Time : Sat Nov  1 10:00:00 2025\n        Raid Level : raid1\n        Array Size : 1046528 (1022.00 MiB 1071.64 MB)\n     Used Dev Size : 1046528 (1022.00 MiB 1071.64 MB)\n      Raid Devices : 2\n     Total Devices : 2\n       Persistence : Superblock is persistent\n\n       Update Time : Sun Nov 22 00:30:00 2026\n             State : clean, checking \n    Active Devices : 2\n   Working Devices : 2\n    Failed Devices : 0\n     Spare Devices : 0\n\nConsistency Policy : resync\n\n      Check Status : 5% complete\n\n              Name : nas:0\n              UUID : 00000000:11111111:22222222:33333333\n            Events : 57\n\n    Number   Major   Minor   RaidDevice State\n       0       8        1        0      active sync   /dev/sda1\n       1       8       17        1      active sync   /dev/sdb1\n"
