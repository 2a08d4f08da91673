about: the disk fails
origin: made
now: '2026-11-22T07:05:00Z'
samples:
  index:
    exit: 1
    stdout: ''
    stderr: "find: '/var/lib/opsdeck-data/index': Input/output error"
