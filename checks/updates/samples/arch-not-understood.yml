about: pacman prints its updates in another form
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  apt:
    status: absent
  lists:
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
  zypper:
    status: absent
  patches:
    status: absent
  repositories:
    status: absent
  pacman:
    exit: 0
    stdout: |
      linux 6.11.1 6.11.2
  databases:
    exit: 0
    stdout: |
      1793500000:/var/lib/pacman/sync
