about: a daily job has been running for a short time
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  timers:
    exit: 0
    stdout: |
      [{"next": 1798254000000000, "last": 1798167600000000, "unit": "logrotate.timer", "activates": "logrotate.service"},
       {"next": null, "last": 1798178400000000, "unit": "offsite.timer", "activates": "offsite.service"}]
  units:
    exit: 0
    stdout: |
      logrotate.timer loaded active waiting Rotate logs
      offsite.timer loaded active running A job
  shown:
    exit: 0
    stdout: |
      Id=offsite.timer
      Unit=offsite.service
      ActiveState=active
      SubState=running
      LastTriggerUSec=Fri 2026-12-25 06:00:00 UTC
      NextElapseUSecRealtime=
      TimersCalendar={ OnCalendar=*-*-* 06:00:00 ; next_elapse=(null) }

      Id=offsite.service
      LoadState=loaded
      ActiveState=activating
      SubState=start
      Type=oneshot
      RemainAfterExit=no
      Result=success
      NRestarts=0
      Restart=no
      UnitFileState=static
      TriggeredBy=offsite.timer
      ConditionResult=yes
      ExecMainStatus=0
      ExecMainStartTimestamp=Fri 2026-12-25 06:00:00 UTC
      InactiveExitTimestamp=Fri 2026-12-25 06:00:00 UTC
      StateChangeTimestamp=Fri 2026-12-25 06:00:00 UTC

      Id=ssh.service
      ActiveState=active
      SubState=running
      NRestarts=0
      UnitFileState=enabled
reference:
  timers: |
    logrotate.timer logrotate.service
    offsite.timer offsite.service
