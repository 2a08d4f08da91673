about: the archive of Proxmox marks no security updates
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  apt:
    exit: 0
    stdout: |
      The following packages will be upgraded:
         openssh-server (1:10.0p1-7 => 1:10.0p1-7+deb13u2)
         proxmox-kernel-6.14 (6.14.8-2 => 6.14.11-4)
      2 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Inst openssh-server [1:10.0p1-7] (1:10.0p1-7+deb13u2 Debian:13.3/stable [amd64])
      Inst proxmox-kernel-6.14 [6.14.8-2] (6.14.11-4 Proxmox:stable [amd64])
      Proxmox
  lists:
    exit: 0
    stdout: |
      1795300000:/var/lib/apt/lists
  sources:
    exit: 0
    stdout: "'http://deb.debian.org/debian/dists/trixie/InRelease' deb.debian.org_debian_dists_trixie_InRelease 0 \n'http://deb.debian.org/debian-security/dists/trixie-security/InRelease' deb.debian.org_debian-security_dists_trixie-security_InRelease 0 \n'http://download.proxmox.com/debian/pve/dists/trixie/InRelease' download.proxmox.com_debian_pve_dists_trixie_InRelease 0 \n"
  indexes:
    exit: 0
    stdout: |
      /var/lib/apt/lists/deb.debian.org_debian_dists_trixie_InRelease
      /var/lib/apt/lists/deb.debian.org_debian-security_dists_trixie-security_InRelease
      /var/lib/apt/lists/download.proxmox.com_debian_pve_dists_trixie_InRelease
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
