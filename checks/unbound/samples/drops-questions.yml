about: three queries were dropped since the last run
origin: written
now: '2026-11-22T06:30:00Z'
previous:
  dropped: 0
  up: 1.0
samples:
  status:
    exit: 0
    stdout: |
      version: 1.17.1
      verbosity: 1
      threads: 1
      modules: 1 [ iterator ]
      uptime: 828 seconds
      options: reuseport control(namedpipe)
      unbound (pid 32138) is running...
  stats:
    exit: 0
    stdout: |
      thread0.num.queries=23
      thread0.num.queries_ip_ratelimited=0
      thread0.num.cachehits=13
      thread0.num.cachemiss=10
      thread0.num.prefetch=0
      thread0.num.expired=0
      thread0.num.recursivereplies=7
      thread0.requestlist.avg=0.7
      thread0.requestlist.max=1
      thread0.requestlist.overwritten=0
      thread0.requestlist.exceeded=3
      thread0.requestlist.current.all=0
      thread0.requestlist.current.user=0
      thread0.recursion.time.avg=0.000000
      thread0.recursion.time.median=5e-07
      thread0.tcpusage=0
      total.num.queries=23
      total.num.queries_ip_ratelimited=0
      total.num.cachehits=13
      total.num.cachemiss=10
      total.num.prefetch=0
      total.num.expired=0
      total.num.recursivereplies=7
      total.requestlist.avg=0.7
      total.requestlist.max=1
      total.requestlist.overwritten=0
      total.requestlist.exceeded=3
      total.requestlist.current.all=0
      total.requestlist.current.user=0
      total.recursion.time.avg=0.000000
      total.recursion.time.median=5e-07
      total.tcpusage=0
      time.now=1795328366.606838
      time.up=828.327359
      time.elapsed=828.327359
