about: one host has sent an empty directory, and another much less than before
origin: written
now: '2026-12-25T07:00:00Z'
params: {pbs_repository: 'a@pbs@pbs:main', pbs_password_file: /etc/pbs}
samples:
  snapshots:
    exit: 0
    stdout: |
      [{"backup-type": "host", "backup-id": "a", "backup-time": 1798081200, "size": 8000000000.0},
       {"backup-type": "host", "backup-id": "a", "backup-time": 1798167600, "size": 700},
       {"backup-type": "host", "backup-id": "b", "backup-time": 1798081200, "size": 8000000000.0},
       {"backup-type": "host", "backup-id": "b", "backup-time": 1798167600, "size": 90000}]
