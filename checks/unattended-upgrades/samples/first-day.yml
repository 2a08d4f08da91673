about: the package is not installed, as the reference says
origin: written
now: "2026-12-29T03:30:38Z"
samples:
  periodic: {exit: 0}
  stamps: {exit: 0, stdout: "total 0\n"}
  log: {exit: 1, stderr: "/usr/bin/tail: cannot open '/var/log/unattended-upgrades/unattended-upgrades.log' for reading: No such file or directory\n"}
  timers:
    exit: 0
    stdout: |
      Id=apt-daily.timer
      LoadState=loaded
      ActiveState=active
      UnitFileState=enabled
  sources: {status: absent}
  programs: {exit: 2, stdout: ""}
reference:
  unattended-upgrades: automatic updates off
