about: a disabled job and guests without a job
origin: written
now: '2026-11-22T01:00:00Z'
params:
  proxmox_jobs_off:
  - backup-2
  proxmox_not_backed_up:
  - 900
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      [{"id": "backup-1", "type": "vzdump", "enabled": 0, "schedule": "02:00", "mode": "snapshot", "storage": "pbs", "all": 1, "next-run": 1795312800}, {"id": "backup-2", "type": "vzdump", "enabled": 0, "schedule": "02:00", "mode": "snapshot", "storage": "pbs", "all": 1, "next-run": 1795312800}, {"id": "backup-3", "type": "vzdump", "enabled": 1, "schedule": "02:00", "mode": "snapshot", "storage": "pbs", "all": 1, "next-run": 1795312800}]
  uncovered:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "dns1", "type": "qemu"}, {"vmid": 102, "type": "qemu"}, {"vmid": 900, "name": "debian-13", "type": "qemu"}]
  scheduler: {exit: 0, stdout: "active\n"}
