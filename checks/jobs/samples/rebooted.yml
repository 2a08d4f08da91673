about: a user's timer failed before the reboot
origin: written
now: '2026-12-25T07:00:00Z'
previous:
  failures:
    feeds.timer (kim): {text: the last run failed (exit status 1), last: 1798081200}
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=running
      level=15
      logged=1797282000
  users:
    exit: 0
    stdout: |
      type=unit
      account=kim
      lingers=1
      Id=feeds.timer
      Unit=feeds.service
      ActiveState=active
      SubState=waiting
      LastTriggerUSec=Thu 2026-12-24 03:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-25 06:00:00 UTC

      type=unit
      account=kim
      lingers=1
      Id=feeds.service
      ActiveState=inactive
