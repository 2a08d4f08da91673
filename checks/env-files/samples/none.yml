about: there are no env files
origin: made
now: '2026-11-22T07:00:00Z'
params: {}
samples:
  files:
    exit: 0
    stdout: ''
    stderr: ''
reference:
  env-files: |
    # nothing
