about: a guest is only in a job that may be disabled
origin: written
now: '2026-11-22T07:00:00Z'
params: {proxmox_jobs_off: [spare], proxmox_not_backed_up: [303]}
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      [{"id": "nightly", "enabled": 1, "schedule": "02:00", "storage": "pbs", "vmid": "301"},
       {"id": "spare", "enabled": 0, "schedule": "02:00", "storage": "pbs", "vmid": "301,302,303"}]
  uncovered:
    exit: 0
    stdout: |
      []
  scheduler:
    exit: 0
    stdout: |
      active
