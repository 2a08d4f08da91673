about: the last run could not install its packages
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
      -rw-r--r-- 1 root root 0 2026-11-22 06:12:17.664502661 +0000 unattended-upgrades-stamp
      -rw-r--r-- 1 root root 0 2026-11-22 06:10:01.120000000 +0000 update-stamp
  log:
    exit: 0
    stdout: |
      2026-11-21 06:12:09,087 INFO Starting unattended upgrades script
      2026-11-21 06:12:09,087 INFO Allowed origins are: origin=Debian,codename=bookworm,label=Debian
      2026-11-21 06:12:11,417 INFO Packages that will be upgraded: curl libcurl4
      2026-11-21 06:12:16,657 INFO All upgrades installed
      2026-11-22 06:12:09,087 INFO Starting unattended upgrades script
      2026-11-22 06:12:09,087 INFO Allowed origins are: origin=Debian,codename=bookworm,label=Debian
      2026-11-22 06:12:11,417 INFO Packages that will be upgraded: curl libcurl4
      2026-11-22 06:12:12,001 ERROR Installing the upgrades failed!
      2026-11-22 06:12:12,002 ERROR error message: installArchives() failed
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
