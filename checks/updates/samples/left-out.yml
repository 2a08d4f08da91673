about: a held security update, a minor and a major version of databases, a removal, and a phased update
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  apt:
    exit: 0
    stdout: |
      The following upgrades have been deferred due to phasing:
         vim (2:9.1-1 => 2:9.1-2)
      The following packages have been kept back:
         curl (7.88.1-10 => 7.88.1-11)
      Remv libold [1.0]
      Inst passwd [1:4.13+dfsg1-1+b1] (1:4.13+dfsg1-1+deb12u1 Debian:12.12/stable [amd64])
      Inst libnew (2.0 Debian:12.12/stable [amd64])
      Inst postgresql [15+248] (15+248+deb12u1 Debian:12.12/stable [all])
      Inst mariadb-server [1:10.6.1] (1:10.11.2 MariaDB:bookworm [amd64])
      Inst mariadb-client [1:10.6.1] (1:10.11.2 MariaDB:bookworm [amd64])
      Held Inst curl [7.88.1-10] (7.88.1-11 Debian-Security:12/stable-security [amd64])
      Package curl hold curl https://curl.se/
      Package mariadb-server install mariadb
      Package mariadb-client install mariadb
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
