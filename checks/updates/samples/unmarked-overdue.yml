about: the C library of a Raspberry Pi has waited for twelve days
origin: written
now: '2026-11-22T06:40:00Z'
previous:
  unmarked_since:
    libc6: 1794290000
samples:
  apt:
    exit: 0
    stdout: |
      The following packages will be upgraded:
         libc6 (2.41-12+rpt1 => 2.41-12+rpt1+deb13u1)
      1 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Inst libc6 [2.41-12+rpt1] (2.41-12+rpt1+deb13u1 Raspberry Pi Foundation:stable [amd64])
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
