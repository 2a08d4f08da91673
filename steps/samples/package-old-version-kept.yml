about: the archive has dropped one old version, whose file the host has kept; it could not fetch that of the other
origin: written
step: {package: [tzdata, wamerican], do: upgrade}
files:
  /var/lib/opsdeck-host/packages/tzdata_1%3a2025a-1_all.deb: ''
  /var/lib/opsdeck-host/packages/missed: |
    wamerican=2020-1
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Inst tzdata [1:2025a-1] (1:2025b-1 Debian:12.12/oldstable [all])
    Inst wamerican [2020-1] (2020-2 Debian:12.12/oldstable [all])
  'apt-cache madison wamerican': |
    wamerican | 2020-1 | http://archive.example/debian bookworm/main amd64 Packages
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
review: |
  key old-versions-back: Rollback: the old versions are installed, and new packages removed
  removed: tzdata 1:2025a-1
  added: tzdata 1:2025b-1
  removed: wamerican 2020-1
  added: wamerican 2020-2
  warn needs-archive: the host could not fetch these files, or has no room for them, so the way back may need the archive: wamerican=2020-1
