state: crit
summary: '/dev/shm: 99% full, 536 KiB left; /run: 100% of the inodes used'
