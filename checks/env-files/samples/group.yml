about: a group that is not in env_groups can read the file
origin: made
now: '2026-11-22T07:00:00Z'
params: {}
samples:
  files:
    exit: 0
    stdout: |2
        1295728      4 -rw-r-----   1 root     docker           20 Nov 22 06:37 /srv/home/.env
    stderr: ''
reference:
  env-files: |
    # nothing
