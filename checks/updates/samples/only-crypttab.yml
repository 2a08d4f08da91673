about: a host with a crypttab, but without a known package manager
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  boot:
    exit: 0
    stdout: |
      the encrypted disk root needs a passphrase at boot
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
    status: absent
  databases:
    status: absent
