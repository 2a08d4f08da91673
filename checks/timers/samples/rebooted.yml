about: three backups failed before the reboot, and two have run since their failure
origin: written
now: '2026-12-25T07:00:00Z'
previous:
  failures:
    failed.timer: {text: the last run failed (exit status 1), last: 1798081200}
    ran-again.timer: {text: the last run failed (exit status 1), last: 1798081200}
    repaired.timer: {text: the last run failed (exit status 1), last: 1798081200}
samples:
  timers:
    exit: 0
    stdout: |
      [{"unit": "failed.timer", "activates": "failed.service"},
       {"unit": "ran-again.timer", "activates": "ran-again.service"},
       {"unit": "repaired.timer", "activates": "repaired.service"}]
  units:
    exit: 0
    stdout: |
      failed.timer loaded active waiting A backup
      ran-again.timer loaded active waiting A backup
      repaired.timer loaded active waiting A backup
  shown:
    exit: 0
    stdout: |
      Id=failed.timer
      Unit=failed.service
      ActiveState=active
      SubState=waiting
      LastTriggerUSec=Thu 2026-12-24 03:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-25 06:00:00 UTC

      Id=failed.service
      ActiveState=inactive

      Id=ran-again.timer
      Unit=ran-again.service
      ActiveState=active
      SubState=waiting
      LastTriggerUSec=Fri 2026-12-25 03:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-25 06:00:00 UTC

      Id=ran-again.service
      ActiveState=inactive

      Id=repaired.timer
      Unit=repaired.service
      ActiveState=active
      SubState=waiting
      LastTriggerUSec=Thu 2026-12-24 03:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-25 06:00:00 UTC

      Id=repaired.service
      ActiveState=inactive
      InactiveExitTimestamp=Fri 2026-12-25 06:30:00 UTC

      Id=failed.service
      User=
      backup=restic

      Id=ran-again.service
      User=
      backup=restic

      Id=repaired.service
      User=
      backup=restic
reference:
  timers: |
    failed.timer failed.service
    ran-again.timer ran-again.service
    repaired.timer repaired.service
