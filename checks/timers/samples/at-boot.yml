about: a timer with only OnBootSec has done its work
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  timers:
    exit: 0
    stdout: |
      [{"next": 1798254000000000, "last": 1798167600000000, "unit": "logrotate.timer", "activates": "logrotate.service"},
       {"next": null, "last": 1795575600000000, "unit": "warm-cache.timer", "activates": "warm-cache.service"}]
  units:
    exit: 0
    stdout: |
      logrotate.timer loaded active waiting Rotate logs
      warm-cache.timer loaded active elapsed A job
  shown:
    exit: 0
    stdout: |
      Id=warm-cache.timer
      Unit=warm-cache.service
      ActiveState=active
      SubState=elapsed
      LastTriggerUSec=Wed 2026-11-25 03:00:00 UTC
      NextElapseUSecRealtime=
      TimersMonotonic={ OnBootUSec=5min ; next_elapse=5min }

      Id=warm-cache.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      Type=oneshot
      RemainAfterExit=no
      Result=success
      NRestarts=0
      Restart=no
      UnitFileState=static
      TriggeredBy=warm-cache.timer
      ConditionResult=yes
      ExecMainStatus=0
      ExecMainStartTimestamp=Wed 2026-11-25 03:00:00 UTC
      InactiveExitTimestamp=Wed 2026-11-25 03:00:00 UTC
      StateChangeTimestamp=Wed 2026-11-25 03:00:00 UTC

      Id=ssh.service
      ActiveState=active
      SubState=running
      NRestarts=0
      UnitFileState=enabled
reference:
  timers: |
    logrotate.timer logrotate.service
    warm-cache.timer warm-cache.service
