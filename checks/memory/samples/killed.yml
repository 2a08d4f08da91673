about: the kernel killed a child process of one service, and the main process of another
origin: written
now: '2026-11-22T06:00:00Z'
previous: {kills: {total: 1, in: {old.service: 1}}}
samples:
  memory: {exit: 0, stdout: "MemTotal: 8388608 kB\nMemAvailable: 4194304 kB\n"}
  kills:
    exit: 0
    stdout: |
      total 3
      in 1 ./system.slice/old.service
      in 1 ./system.slice/php.service
      restarted 1 shop.service
