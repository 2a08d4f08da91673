about: modules of Python and Ruby are updated; a service in Perl is left alone, and so is cron
origin: written
step: {package: [python3-flask, ruby-rack], do: upgrade}
files:
  /var/lib/dpkg/info/python3-flask.list: /usr/lib/python3/dist-packages/flask/app.py
  /var/lib/dpkg/info/ruby-rack.list: /usr/lib/ruby/vendor_ruby/rack.rb
  /proc/1/maps: |
    00400000-0041f000 r--p 00000000 08:01 11 /usr/bin/python3.11
  /proc/1/status: "NSpid:\t1"
  /proc/1/cgroup: |
    0::/system.slice/shop.service
  /proc/2/maps: |
    7f2c1a400000-7f2c1a41f000 r--p 00000000 08:01 12 /usr/lib/x86_64-linux-gnu/libruby-3.1.so.3.1.2 (deleted)
  /proc/2/status: "NSpid:\t2"
  /proc/2/cgroup: |
    0::/system.slice/tracker.service
  /proc/3/maps: |
    00400000-0041f000 r--p 00000000 08:01 13 /usr/bin/perl
  /proc/3/status: "NSpid:\t3"
  /proc/3/cgroup: |
    0::/system.slice/mailer.service
  /proc/4/maps: |
    00400000-0041f000 r--p 00000000 08:01 11 /usr/bin/python3.11
  /proc/4/status: "NSpid:\t4"
  /proc/4/cgroup: |
    0::/system.slice/cron.service
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Inst python3-flask [2.2.2-3] (2.2.2-4 Debian:12.12/oldstable [all])
    Inst ruby-rack [2.2.6-1] (2.2.6-2 Debian:12.12/oldstable [all])
  'apt-cache madison *': |
    python3-flask | 2.2.2-3 | http://archive.example/debian bookworm/main amd64 Packages
    ruby-rack | 2.2.6-1 | http://archive.example/debian bookworm/main amd64 Packages
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
  'systemctl show -p FragmentPath *': /etc/systemd/system/shop.service
  'systemctl -q is-active *': 0
review: |
  key old-versions-back: Rollback: the old versions are installed, and new packages removed
  removed: python3-flask 2.2.2-3
  added: python3-flask 2.2.2-4
  removed: ruby-rack 2.2.6-1
  added: ruby-rack 2.2.6-2
  warn may-need-restart: services that use it, and may need a restart: shop.service tracker.service
