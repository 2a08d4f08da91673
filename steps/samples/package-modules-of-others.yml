about: a module is updated for a virtualenv with a copy of Python, but not for a container
origin: written
step: {package: python3-flask, do: upgrade}
files:
  /var/lib/dpkg/info/python3-flask.list: /usr/lib/python3/dist-packages/flask/app.py
  /proc/3/maps: 00400000-0041f000 r--p 00000000 00:2f 11 /usr/bin/python3.11
  /proc/3/stat: 3 (python3) S 900 3 3 0 -1 4194560 0
  /proc/3/status: "NSpid:\t3\t1"
  /proc/3/cgroup: |
    0::/system.slice/quadlet.service/libpod-payload-1f
  /proc/4/maps: |
    00400000-0041f000 r--p 00000000 08:01 21 /srv/shop/venv/bin/python3
    7f2c1a400000-7f2c1a41f000 r--p 00000000 08:01 22 /usr/lib/python3.11/lib-dynload/_ssl.cpython-311-x86_64-linux-gnu.so
  /proc/4/stat: 4 (python3) S 1 4 4 0 -1 4194560 0
  /proc/4/status: "NSpid:\t4"
  /proc/4/cgroup: |
    0::/system.slice/shop.service
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Inst python3-flask [2.2.2-3] (2.2.2-4 Debian:12.12/oldstable [all])
  'apt-cache madison *': |
    python3-flask | 2.2.2-3 | http://archive.example/debian bookworm/main amd64 Packages
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
  'systemctl -q is-active *': 0
review: |
  key old-versions-back: Rollback: the old versions are installed, and new packages removed
  removed: python3-flask 2.2.2-3
  added: python3-flask 2.2.2-4
  warn may-need-restart: services that use it, and may need a restart: shop.service
