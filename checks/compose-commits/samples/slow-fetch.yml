about: the fetch takes longer than the host waits, so the lines are those of the one before
origin: written
now: 2026-11-22T01:00:00Z
samples:
  checkouts:
    exit: 0
    stdout: |
      {"directory":"/srv/stacks","fetching":"1","lines":["head aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa","ahead 0","behind 0"]}
