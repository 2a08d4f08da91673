about: today's backup is running
origin: written
now: '2026-11-22T07:00:00Z'
params:
  pbs_password_file: /etc/opsdeck/pbs
  pbs_repository: look@pbs!audit@pbs.home.example:tank
samples:
  snapshots:
    exit: 0
    stdout: |
      [{"backup-type": "ct", "backup-id": "110", "backup-time": 1795244400, "size": 731906048},
       {"backup-type": "ct", "backup-id": "110", "backup-time": 1795330740}]
