about: apt prints no simulation
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  apt:
    exit: 0
    stdout: |
      Nothing that is known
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
