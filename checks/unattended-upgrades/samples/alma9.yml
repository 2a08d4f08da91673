about: dnf-automatic is active
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  periodic:
    status: absent
  stamps:
    status: absent
  log:
    status: absent
  timers:
    exit: 0
    stdout: |
      Id=apt-daily.timer
      LoadState=not-found
      ActiveState=inactive
      UnitFileState=

      Id=dnf-automatic.timer
      LoadState=loaded
      ActiveState=active
      UnitFileState=enabled
  sources: {status: absent}
  programs: {exit: 2, stdout: "/usr/bin/dnf\n"}
reference:
  unattended-upgrades: ""
