about: the namespace was removed
origin: written
now: '2026-11-22T07:00:00Z'
params:
  pbs_password_file: /etc/opsdeck/pbs
  pbs_repository: look@pbs!audit@pbs.home.example:tank
samples:
  snapshots:
    exit: 255
    stderr: |
      Error: ENOENT: No such file or directory
