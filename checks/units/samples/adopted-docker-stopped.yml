about: docker was stopped; its socket would start it again, but its containers are down
origin: written
now: '2026-12-01T08:00:00Z'
samples:
  services:
    exit: 0
    stdout: |
      cron.service loaded active running cron.service
      nginx.service loaded active running nginx.service
      docker.service loaded inactive dead docker.service
      cups.service loaded inactive dead cups.service
      anacron.service loaded active running anacron.service
      wg-quick@wg0.service loaded active exited wg-quick@wg0.service
      dbus.service loaded active running dbus.service
  shown:
    exit: 0
    stdout: |
      Restart=on-failure
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=cron.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled
      TriggeredBy=

      Restart=on-failure
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=nginx.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled
      TriggeredBy=

      Restart=always
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=docker.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      UnitFileState=enabled
      TriggeredBy=docker.socket

      Restart=on-failure
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=cups.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      UnitFileState=enabled
      TriggeredBy=cups.path cups.socket

      Restart=on-failure
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=anacron.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled
      TriggeredBy=anacron.timer

      Restart=no
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=wg-quick@wg0.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=enabled
      TriggeredBy=

      Restart=no
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Tue 2026-12-01 06:00:19 UTC
      ExecMainStatus=0
      Id=dbus.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=static
      TriggeredBy=dbus.socket
reference:
  units: |
    cron.service
    docker.service
    cups.service  # except: a socket starts it
    nginx.service
    wg-quick@wg0.service
