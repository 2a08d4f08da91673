about: each outcome of the restore from a PBS storage
origin: written
now: '2026-12-25T07:00:00Z'
params: {proxmox_storage_ignore: [usb]}
samples:
  jobs: {exit: 0, stdout: '[{"id": "nightly", "all": 1, "schedule": "03:00", "storage": "good"}]'}
  uncovered: {exit: 0, stdout: '[]'}
  scheduler: {exit: 0, stdout: "active\n"}
  restores:
    exit: 0
    stdout: |
      good 1797000000 1798180000 1798180000 0 passed good:backup/ct/101/2026-12-24T03:00:00Z
      rekeyed 1798180000 1798180000 0 1 key rekeyed:backup/ct/101/2026-12-24T03:00:00Z
      once 1797000000 1798180000 1798090000 1 failed once:backup/ct/101/2026-12-24T03:00:00Z
      twice 1797000000 1798180000 1798090000 2 failed twice:backup/ct/101/2026-12-24T03:00:00Z
      asleep 1797000000 1798180000 1798090000 0 unlisted -
      gone 1797000000 1798180000 0 0 unlisted -
      usb 1797000000 1798180000 0 0 unlisted -
      other 1798180000 1798180000 0 0 unused -
