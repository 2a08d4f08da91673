about: 'RemainAfterExit=yes: the daily timer never fires again'
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  timers:
    exit: 0
    stdout: |
      [{"next": 1798254000000000, "last": 1798167600000000, "unit": "logrotate.timer", "activates": "logrotate.service"},
       {"next": null, "last": 1796353200000000, "unit": "export-wiki.timer", "activates": "export-wiki.service"}]
  units:
    exit: 0
    stdout: |
      logrotate.timer loaded active waiting Rotate logs
      export-wiki.timer loaded active running A job
  shown:
    exit: 0
    stdout: |
      Id=export-wiki.timer
      Unit=export-wiki.service
      ActiveState=active
      SubState=running
      LastTriggerUSec=Fri 2026-12-04 03:00:00 UTC
      NextElapseUSecRealtime=
      TimersCalendar={ OnCalendar=*-*-* 03:00:00 ; next_elapse=(null) }

      Id=export-wiki.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      Type=oneshot
      RemainAfterExit=yes
      Result=success
      NRestarts=0
      Restart=no
      UnitFileState=static
      TriggeredBy=export-wiki.timer
      ConditionResult=yes
      ExecMainStatus=0
      ExecMainStartTimestamp=Fri 2026-12-04 03:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-04 03:00:00 UTC
      StateChangeTimestamp=Fri 2026-12-04 03:00:00 UTC

      Id=ssh.service
      ActiveState=active
      SubState=running
      NRestarts=0
      UnitFileState=enabled
reference:
  timers: |
    export-wiki.timer export-wiki.service
    logrotate.timer logrotate.service
