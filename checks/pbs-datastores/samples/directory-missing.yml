about: the directory of an open datastore has disappeared
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  usage:
    exit: 255
    stderr: |
      Error: No such file or directory (os error 2)
