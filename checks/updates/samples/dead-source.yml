about: the enterprise source answers 401 to the daily refresh, so a proposal to refresh would not help
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  apt:
    exit: 0
    stdout: |
      0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Refreshing
      Proxmox
  lists:
    exit: 0
    stdout: |
      1795300000:/var/lib/apt/lists
  sources:
    exit: 0
    stdout: "'http://deb.debian.org/debian/dists/trixie/InRelease' deb.debian.org_debian_dists_trixie_InRelease 0 \n'http://deb.debian.org/debian-security/dists/trixie-security/InRelease' deb.debian.org_debian-security_dists_trixie-security_InRelease 0 \n'http://enterprise.proxmox.com/debian/pve/dists/trixie/InRelease' enterprise.proxmox.com_debian_pve_dists_trixie_InRelease 0 \n"
  indexes:
    exit: 0
    stdout: |
      /var/lib/apt/lists/deb.debian.org_debian_dists_trixie_InRelease
      /var/lib/apt/lists/deb.debian.org_debian-security_dists_trixie-security_InRelease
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
