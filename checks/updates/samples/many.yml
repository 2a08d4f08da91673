about: more updates than the host's own limits allow, and they have waited for two weeks
origin: written
now: "2026-11-22T06:40:00Z"
previous: {since: {curl: 1794000000, libcurl4: 1794000000, tzdata: 1794000000}}
params:
  updates_security_crit: 2
  updates_warn: 1
samples:
  apt:
    exit: 0
    stdout: |
      NOTE: This is only a simulation!
            apt-get needs root privileges for real execution.
      Reading package lists...
      Building dependency tree...
      Reading state information...
      Calculating upgrade...
      The following packages will be upgraded:
        curl libcurl4 tzdata
      3 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
      Inst curl [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64]) []
      Inst libcurl4 [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
      Inst tzdata [2025b-0+deb12u1] (2025b-0+deb12u2 Debian:12.12/stable, Debian:12-updates/stable-updates [all])
      Conf libcurl4 (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
      Conf curl (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
      Conf tzdata (2025b-0+deb12u2 Debian:12.12/stable, Debian:12-updates/stable-updates [all])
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
