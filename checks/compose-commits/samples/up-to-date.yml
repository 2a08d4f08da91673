about: the only new commit is that of an update
origin: written
now: 2026-11-22T01:00:00Z
samples:
  checkouts:
    exit: 0
    stdout: |
      {"directory":"/srv/stacks","lines":["head aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa","ahead 1","behind 0"]}
