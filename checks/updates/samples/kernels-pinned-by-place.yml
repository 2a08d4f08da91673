about: GRUB starts the third entry of its second menu
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  apt:
    exit: 0
    stdout: |
      Running 6.1.0-31-amd64
      Booted 6.1.0-28-amd64
      Pinned GRUB_DEFAULT="1>2"
      Unneeded linux-image-6.1.0-3-amd64 6.1.3-1
      Unneeded linux-image-6.1.0-9-amd64 6.1.9-1
      0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
  lists:
    exit: 1
    stdout: |
      1795300000:/var/lib/apt/lists
      1795300000:/var/lib/apt/lists/partial
    stderr: |
      stat: cannot statx '/var/lib/apt/periodic/update-success-stamp': No such file or directory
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
