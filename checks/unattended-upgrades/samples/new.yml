about: installed an hour ago
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  periodic:
    exit: 0
    stdout: |
      APT::Periodic "";
      APT::Periodic::Update-Package-Lists "1";
      APT::Periodic::Unattended-Upgrade "1";
  stamps:
    exit: 0
    stdout: |
      total 0
  log:
    exit: 0
    stdout: ""
  timers:
    exit: 0
    stdout: |
      Id=apt-daily.timer
      LoadState=loaded
      ActiveState=active
      UnitFileState=enabled

      Id=apt-daily-upgrade.timer
      LoadState=loaded
      ActiveState=active
      UnitFileState=enabled

      Id=dnf-automatic.timer
      LoadState=not-found
      ActiveState=inactive
      UnitFileState=
  sources:
    exit: 0
    stdout: |
      'http://deb.debian.org/debian/dists/bookworm/InRelease' deb.debian.org_debian_dists_bookworm_InRelease 0
      'http://deb.debian.org/debian-security/dists/bookworm-security/InRelease' deb.debian.org_debian-security_dists_bookworm-security_InRelease 0
  programs: {exit: 2, stdout: "/usr/bin/unattended-upgrade\n"}
reference:
  unattended-upgrades: ""
