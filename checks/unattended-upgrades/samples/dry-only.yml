about: the log contains only dry runs
origin: written
now: "2026-11-22T06:40:00Z"
previous: {since: 1794700000}
samples:
  periodic:
    exit: 0
    stdout: |
      APT::Periodic "";
      APT::Periodic::Update-Package-Lists "1";
      APT::Periodic::Unattended-Upgrade "1";
  stamps:
    status: absent
  log:
    exit: 0
    stdout: |
      2026-11-22 06:12:09,087 INFO Starting unattended upgrades script
      2026-11-22 06:12:09,087 INFO Allowed origins are: origin=Debian,codename=bookworm,label=Debian
      2026-11-22 06:12:11,416 INFO Option --dry-run given, *not* performing real actions
      2026-11-22 06:12:11,417 INFO Packages that will be upgraded: curl libcurl4
      2026-11-22 06:12:16,657 INFO All upgrades installed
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
