about: a library that a web server has loaded gets a fix, and a database goes to a version that may convert its data
origin: written
step: {package: all, do: upgrade, offer: '1'}
files:
  /var/lib/dpkg/info/grafana.list: |
    /usr/lib/systemd/system/grafana-server.service
  /var/lib/dpkg/info/libssl3:amd64.list: |
    /usr/lib/x86_64-linux-gnu/libssl.so.3
  /var/lib/dpkg/info/libssl3:i386.list: |
    /usr/lib/i386-linux-gnu/libssl.so.3
  /proc/812/maps: |
    7f2c1a400000-7f2c1a41f000 r--p 00000000 08:01 1311 /usr/lib/x86_64-linux-gnu/libssl.so.3
  /proc/812/cgroup: |
    0::/system.slice/nginx.service
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    grafana installed
    libssl3 installed
  'apt-get *--simulate*': |
    Reading package lists...
    Building dependency tree...
    The following packages have been kept back:
      php8.2
    The following packages will be upgraded:
      grafana libssl3
    2 upgraded, 0 newly installed, 0 to remove and 1 not upgraded.
    Inst libssl3 [3.0.15-1~deb12u1] (3.0.17-1~deb12u3 Debian-Security:12/oldstable-security [amd64])
    Inst grafana [11.6.3] (12.1.0 . stable:stable [amd64])
    Conf libssl3 (3.0.17-1~deb12u3 Debian-Security:12/oldstable-security [amd64])
    Conf grafana (12.1.0 . stable:stable [amd64])
  'apt-get *--print-uris*': ''
  'apt-cache madison *': |2
       grafana |     12.1.0 | https://apt.example.net stable/main amd64 Packages
       grafana |     11.6.3 | https://apt.example.net stable/main amd64 Packages
       libssl3 | 3.0.17-1~deb12u3 | http://deb.debian.org/debian-security bookworm-security/main amd64 Packages
       libssl3 | 3.0.15-1~deb12u1 | http://deb.debian.org/debian bookworm/main amd64 Packages
  'apt-mark showhold': |
    php8.2
  'dpkg-query -W -f source *': |
    source grafana grafana
    source libssl3 openssl
  'dpkg-query -S *': |
    grafana: /usr/lib/systemd/system/grafana-server.service
  'dpkg-query -W -f ${Conffiles}*': ''
  'systemctl -q is-active *': 0
  'systemctl list-units *': |
    grafana-server.service loaded active running Grafana instance
    nginx.service          loaded active running A high performance web server
  'systemctl show -- nginx.service': |
    Type=forking
    UnitFileState=enabled
  'systemctl show *Names*nginx.service': |
    nginx.service
review: |
  key rollback-needs-operator: Rollback: a failure is rolled back only by your decision, since data may be converted by: grafana
  removed: grafana 11.6.3
  added: grafana 12.1.0
  removed: libssl3 3.0.15-1~deb12u1
  added: libssl3 3.0.17-1~deb12u3
  warn kept-back: KEPT BACK by a hold, by dependencies or by this step (name them in a step to learn why): php8.2
  note held: held packages, not touched: php8.2
  note offer-number: the number after offer= only identifies this set of versions
  note restarts: the services that use it are restarted, at present: nginx.service
  note scripts-restart: the scripts of the new packages may restart other services
  note related: services from the same source, which may use it too: grafana-server.service
