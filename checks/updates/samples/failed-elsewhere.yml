about: curl has failed on another host last night, and tzdata two weeks ago
origin: written
now: "2026-11-22T06:40:00Z"
params:
  opsdeck_host: web2
  opsdeck_failed:
    changes:
      - {id: P-9, host: web1, at: 1795315000, versions: [curl=7.88.1-10+deb12u14, libcurl4=7.88.1-10+deb12u14]}
      - {id: P-2, host: web1, at: 1794100000, versions: [tzdata=2025b-0+deb12u2]}
samples:
  apt:
    exit: 0
    stdout: |
      The following packages will be upgraded:
        curl libcurl4 tzdata
      3 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Inst curl [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64]) []
      Inst libcurl4 [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
      Inst tzdata [2025b-0+deb12u1] (2025b-0+deb12u2 Debian:12.12/stable, Debian:12-updates/stable-updates [all])
  lists:
    exit: 1
    stdout: |
      1795300000:/var/lib/apt/lists
      1795300000:/var/lib/apt/lists/partial
    stderr: |
      stat: cannot statx '/var/lib/apt/periodic/update-success-stamp': No such file or directory
  dnf: {status: absent}
  advisories: {status: absent}
  fetched: {status: absent}
  apk: {status: absent}
  index: {status: absent}
  zypper: {status: absent}
  patches: {status: absent}
  repositories: {status: absent}
  pacman: {status: absent}
  databases: {status: absent}
