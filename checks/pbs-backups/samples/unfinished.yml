about: snapshots without a manifest are no backups
origin: written
now: '2026-11-22T07:00:00Z'
params:
  pbs_password_file: /etc/opsdeck/pbs
  pbs_repository: look@pbs!audit@pbs.home.example:tank
samples:
  snapshots:
    exit: 0
    stdout: |
      [{"backup-type": "ct", "backup-id": "110", "backup-time": 1795071600, "size": 731906048},
       {"backup-type": "ct", "backup-id": "110", "backup-time": 1795327200},
       {"backup-type": "ct", "backup-id": "111", "backup-time": 1795158000},
       {"backup-type": "ct", "backup-id": "112", "backup-time": 1795330740}]
