about: the host has forgotten its last boot, and has rebooted since the last run
origin: written
now: "2026-11-22T06:40:00Z"
previous: {boots: [6.8.12-4-pve, 6.8.12-1-pve]}
samples:
  apt:
    exit: 0
    stdout: |
      Running 6.8.12-9-pve
      Unneeded proxmox-kernel-6.8.12-1-pve-signed 6.8.12-1
      Unneeded proxmox-kernel-6.8.12-4-pve-signed 6.8.12-4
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
