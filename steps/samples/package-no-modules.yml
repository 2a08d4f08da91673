about: packages bring Python files for apport and gdb, and as examples, which no service loads
origin: written
step: {package: [libglib2.0-0, sudo], do: upgrade}
files:
  /var/lib/dpkg/info/libglib2.0-0:amd64.list: /usr/share/gdb/auto-load/libglib-2.0.so.0-gdb.py
  /var/lib/dpkg/info/sudo.list: |
    /usr/share/apport/package-hooks/source_sudo.py
    /usr/share/doc/sudo/examples/example_policy_plugin.py
  /proc/1/maps: 00400000-0041f000 r--p 00000000 08:01 11 /usr/bin/python3.11
  /proc/1/status: "NSpid:\t1"
  /proc/1/cgroup: |
    0::/system.slice/shop.service
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Inst libglib2.0-0 [2.74-1] (2.74-2 Debian:12.12/oldstable [amd64])
    Inst sudo [1.9-1] (1.9-2 Debian:12.12/oldstable [amd64])
  'apt-cache madison *': |
    libglib2.0-0 | 2.74-1 | http://archive.example/debian bookworm/main amd64 Packages
    sudo | 1.9-1 | http://archive.example/debian bookworm/main amd64 Packages
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
review: |
  key old-versions-back: Rollback: the old versions are installed, and new packages removed
  removed: libglib2.0-0 2.74-1
  added: libglib2.0-0 2.74-2
  removed: sudo 1.9-1
  added: sudo 1.9-2
