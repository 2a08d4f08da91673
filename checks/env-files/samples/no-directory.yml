about: the directory does not exist
origin: made
now: '2026-11-22T07:00:00Z'
params: {}
samples:
  files:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/find: '/srv': No such file or directory
reference:
  env-files: |
    # nothing
