supported:
  about: Debian 12 is in its long-term support, and the host lacks distro-info-data
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=bookworm\n"}
    dates: {exit: 1}
    proxmox: {exit: 1, stdout: "rc  pve-manager 8.4.1 amd64 Proxmox\n"}
    extended: {stdout: ""}
  expected:
    state: ok
    summary: "Debian 12 is supported until 2028-06-30"
old-data:
  about: an old distro-info-data has only the regular support
  origin: written
  now: 2026-05-01T01:00:00Z
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"11\"\nVERSION_CODENAME=bullseye\n"}
    dates: {stdout: "11,Bullseye,bullseye,2019-07-06,2021-08-14,2024-08-14\n"}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: ok
    summary: "Debian 11 is supported until 2026-08-31"
ending:
  about: less than three months are left
  origin: written
  now: 2027-03-02T01:00:00Z
  samples:
    system: {stdout: "ID=ubuntu\nVERSION_ID=\"22.04\"\nVERSION_CODENAME=jammy\n"}
    dates: {exit: 1}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Ubuntu: its support ends on 2027-06-01: upgrade to the next release"
pro:
  about: Ubuntu Pro extends the support
  origin: written
  samples:
    system: {stdout: "ID=ubuntu\nVERSION_ID=\"20.04\"\nVERSION_CODENAME=focal\n"}
    dates: {exit: 1}
    proxmox: {exit: 1}
    extended: {stdout: "/etc/apt/sources.list.d/ubuntu-esm-infra.list\n"}
  expected:
    state: ok
    summary: "Ubuntu 20.04 is supported until 2030-04-23"
ended:
  about: the long-term support is over
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"11\"\nVERSION_CODENAME=bullseye\n"}
    dates: {exit: 1}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Debian: its support ended on 2026-08-31, so it gets no security updates: upgrade to the next release"
newer-release:
  about: only distro-info-data knows this invented release
  origin: written
  now: 2041-06-01T01:00:00Z
  samples:
    system: {stdout: "ID=ubuntu\nVERSION_ID=\"40.10\"\nVERSION_CODENAME=zesty\n"}
    dates: {stdout: "version,codename,series\n\n40.10,Zesty Zebra,zesty,2040-04-20,2040-10-11,2041-07-11\n"}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Ubuntu: its support ends on 2041-07-11: upgrade to the next release"
unlisted:
  about: nothing knows the release
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"40\"\nVERSION_CODENAME=zurg\n"}
    dates: {stdout: "40,Zurg,zurg,2075-08-09\n"}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: ok
    summary: "no end of support is known for this release of debian; 1 suggestion"
proxmox-ended:
  about: Proxmox ends before the Debian below it
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=bookworm\n"}
    dates: {exit: 1}
    proxmox: {exit: 1, stdout: "ii  proxmox-backup-server 3.4.1-1 amd64 Proxmox\nii  pve-manager 8.4.1 amd64 Proxmox\n"}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Proxmox Backup Server: its support ended on 2026-08-31, so it gets no security updates: upgrade to the next release; Proxmox VE: its support ended on 2026-08-31, so it gets no security updates: upgrade to the next release"
proxmox-current:
  about: Proxmox has not named a date
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"13\"\nVERSION_CODENAME=trixie\n"}
    dates: {exit: 1}
    proxmox: {exit: 1, stdout: "ii  pve-manager 9.0.3 all Proxmox\n"}
    extended: {stdout: ""}
  expected:
    state: ok
    summary: "Debian 13 is supported until 2030-06-30, Proxmox VE 9 is supported until at least 2028-08-09"
proxmox-estimated:
  about: the regular support of its Debian ends soon
  origin: written
  now: 2028-06-01T01:00:00Z
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"13\"\nVERSION_CODENAME=trixie\n"}
    dates: {exit: 1}
    proxmox: {exit: 1, stdout: "ii  pve-manager 9.0.3 all Proxmox\n"}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Proxmox VE: its support may end from 2028-08-09 on: plan the upgrade to the next release"
other-system:
  about: the check has no dates for this system
  origin: written
  samples:
    system: {stdout: "ID=alpine\nVERSION_ID=3.22.1\n"}
    dates: {exit: 1}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: ok
    summary: "no end of support is known for this release of alpine"
garbage:
  about: the file names no system
  origin: written
  samples:
    system: {stdout: "nothing\n"}
    dates: {exit: 1}
    proxmox: {exit: 1}
    extended: {stdout: ""}
  expected:
    state: unknown
    summary: "/etc/os-release does not name the system"
proxmox-updating:
  about: dpkg is busy with the package of Proxmox
  origin: written
  samples:
    system: {stdout: "ID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=bookworm\n"}
    dates: {exit: 1}
    proxmox: {exit: 1, stdout: "||/ Name Version Architecture Description\n+++-====\nit  pve-manager 8.4.1 amd64 Proxmox\n"}
    extended: {stdout: ""}
  expected:
    state: warn
    summary: "Proxmox VE: its support ended on 2026-08-31, so it gets no security updates: upgrade to the next release"
