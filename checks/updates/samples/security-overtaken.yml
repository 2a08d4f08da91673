about: a point release has overtaken a security update that has waited for twelve days
origin: written
now: '2026-11-22T06:40:00Z'
previous:
  since:
    openssh-server: 1794290000
samples:
  apt:
    exit: 0
    stdout: |
      The following packages will be upgraded:
         openssh-server (1:10.0p1-7 => 1:10.0p1-7+deb13u2)
      1 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Inst openssh-server [1:10.0p1-7] (1:10.0p1-7+deb13u2 Debian:13.3/stable [amd64])
      Security openssh-server
  lists:
    exit: 0
    stdout: |
      1795300000:/var/lib/apt/lists
  sources:
    status: absent
  indexes:
    status: absent
  expiry:
    status: absent
  dnf:
    status: absent
  advisories:
    status: absent
  fetched:
    status: absent
  apk:
    status: absent
  index:
    status: absent
  pacman:
    status: absent
  zypper:
    status: absent
  patches:
    status: absent
  repositories:
    status: absent
  databases:
    status: absent
