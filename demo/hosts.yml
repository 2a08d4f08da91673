# What the hosts of `opsdeck demo` answer.
#
# A scene is a set of files that is laid over a host. A name that starts with / is a file on the host.
# Any other is a sample (src/io/replay.h), which null removes. A host begins with the scenes that are
# named like its tags, and then like itself; story.yml shows the others. Samples may contain:
#
#   ${host}                      the host's name
#   ${load} ${memory} ${disk}    figures that rise and fall with the day
#   ${full TIME}                 like ${disk}, but it grows until it is full at that time
#   ${daily 2h}                  the last time that it was 02:00
#   ${midnight}                  the last midnight, in seconds since 1970
#   ${uptime} ${ticks}           seconds since the host booted, and what /proc/stat has counted since
#   ${usage 200}                 the CPU time and memory of a container that takes about 200 MiB
#   ${repeat 13}                 at the start of a line: that line for each of the 13 days before
#
# The samples preview.package and preview.compose@DIRECTORY have the facts that an update's review shows.

# The demo has no other checks than these.
checks: [backup-coverage, backup-test, borg, compose, containers, cups, disk, dumps, honeypots, image-updates, jobs,
  kubernetes-nodes, load, logins, memory, package-log, pbs-backups, pihole, ports, proxmox-backup-jobs,
  proxmox-guests, proxmox-nodes, qnetd, quorum, reachable, restarts, restic, services, smart, sudoers,
  tls-endpoints, units, updates, ups, wireguard, zpool]

# The scene that follows a step, by its unit or other object: the first whose condition holds.
units:
  media.service:
    - {if: /srv/media/compose.yml, has: "jellyfin:latest", scene: restart-loop}
    - {scene: jellyfin-runs}
  restic-backup.service:
    - {scene: backup-made}
  all: [{scene: packages-upgraded}]

scenes:
  # ---- by tag ----
  linux:
    services.listeners.out: "/run/opsdeck-listeners\n"
    services.bastion.out: ""
    services.host.out: ""
    backup-coverage.data.out: "type=host\nsystem=Debian 13\n"
    backup-coverage.borg@%2Fsrv%2Fborg.out: ""
    backup-coverage.restic@%2Fmnt%2Frestic.out: ""
    logins.last.out: "mira pts/0 192.0.2.10 Tue Nov 10 08:31 - 08:44 (00:13)\n"
    logins.who.out: ""
    package-log.upgrades.out: ""
    package-log.zone.out: "+0000\n"
    jobs.cron.out: ""
    jobs.users.out: ""
    /etc/sudoers: |
      Defaults env_reset
      root ALL=(ALL:ALL) ALL
      %sudo ALL=(ALL:ALL) ALL
      @includedir /etc/sudoers.d
    /etc/sudoers.d/backup: |
      # The nightly backup reads /etc.
      backup ALL=(root) NOPASSWD: /usr/bin/tar --numeric-owner -cf - -C / etc
    load.loadavg.out: "${load} ${load} ${load} 1/214 48211\n"
    load.cpus.out: "0-3\n"
    load.since.out: "${uptime} 0\n"
    load.stat.out: "cpu ${ticks}\n"
    memory.memory.out: &memory "MemTotal: 8388608 kB\nMemAvailable: ${memory} kB\n"
    disk.df.out: &disk |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/sda1 ext4 ${disk} /
    disk.inodes.out: |
      Filesystem Type Inodes IUsed IFree IUse% Mounted on
      /dev/sda1 ext4 3932160 196608 3735552 5% /
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
    restarts.needrestart.out: |
      NEEDRESTART-VER: 3.11
      NEEDRESTART-KCUR: 6.12.48
      NEEDRESTART-KEXP: 6.12.48
      NEEDRESTART-KSTA: 1
    restarts.kernel.out: "6.12.48\n"
    units.services.out: |
      cron.service loaded active running cron
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    updates.apt.out: &no-updates "0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n"
    updates.lists.out: "${midnight}:/var/lib/apt/lists\n"
  compose:
    image-updates.images.out: |
      {"name": "app", "directory": "/srv/app", "image": "app:1", "repository": "app", "tag": "1", "answer": {"version": "1"}}
  containers:
    image-updates.images.out: |
      {"name": "app", "engine": "docker", "image": "app:1", "repository": "app", "tag": "1", "answer": {"version": "1"}}
    units.services.out: |
      cron.service loaded active running cron
      docker.service loaded active running docker
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=docker.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    containers.ended.out: ""
  web:
    compose.projects.out: '[{"Name": "web", "Status": "running(2)", "ConfigFiles": "/srv/web/compose.yml"}]'
    compose.members.out: |
      {"Name": "anubis", "State": "running", "Image": "techarohq/anubis:v1.23", "Project": "web", "Service": "anubis"}
      {"Name": "caddy", "State": "running", "Image": "caddy:2.10", "Project": "web", "Service": "caddy"}
    services.host.out: |
      {"name": "https://www.example.org/", "container": "caddy", "result": "answered", "text": "HTTP 200", "ms": "31"}
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:443 0.0.0.0:* users:(("docker-proxy",pid=972,fd=3))
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      0da2e7fa0ba9   techarohq/anubis:v1.23        Up 3 weeks (healthy)            anubis
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
    containers.usage.out: |
      uptime ${uptime}
      0da2e7fa0ba9 ${usage 38}
      aeafa7587164 ${usage 52}
  cluster:
    load.since.out: "1${uptime} 0\n" # longer than that of any guest
    services.host.out: |
      {"name": "pveproxy:8006", "unit": "pveproxy.service", "result": "answered", "text": "HTTP 200", "ms": "24"}
    units.services.out: |
      corosync.service loaded active running corosync
      cron.service loaded active running cron
      pveproxy.service loaded active running pveproxy
      ssh.service loaded active running ssh
    units.shown.out: "Id=corosync.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=pveproxy.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    proxmox-nodes.versions.out: |
      proxmox-ve: 9.1.0 (running kernel: 6.12.48)
      pve-manager: 9.1.1 (running version: 9.1.1/0123456789abcdef)
    quorum.unit.out: "active\n"
    quorum.nodes.out: |
      nodelist.node.0.name (str) = pve1
      nodelist.node.0.nodeid (u32) = 1
      nodelist.node.0.ring0_addr (str) = 192.0.2.11
      nodelist.node.1.name (str) = pve2
      nodelist.node.1.nodeid (u32) = 2
      nodelist.node.1.ring0_addr (str) = 192.0.2.12
  kubernetes:
    units.services.out: |
      cron.service loaded active running cron
      k3s.service loaded active running k3s
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=k3s.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    kubernetes-nodes.k3s.out: |
      {"kind": "List", "items": [
        {"metadata": {"name": "k1"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"metadata": {"name": "k2"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"metadata": {"name": "k3"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}}]}
  pihole:
    services.host.out: |
      {"name": "pihole-FTL:53", "unit": "pihole-FTL.service", "result": "answered", "text": "resolves names", "ms": "2"}
    units.services.out: |
      cron.service loaded active running cron
      pihole-FTL.service loaded active running pihole-FTL
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=pihole-FTL.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    pihole.status.out: "  [✓] FTL is listening on port 53\n  [✓] Pi-hole blocking is enabled\n"
    pihole.dns.out: "port 53\nlocal NOERROR\nupstream NOERROR\n"
    pihole.network.out: "network answers\n"
    pihole.summary.rc: absent
    pihole.messages.rc: absent
    pihole.gravity.out: "${midnight}\n"
  ups:
    ups.names.out: "rack\n"
    ups.ups@rack.out: "ups.status: OL\nups.load: 23\nbattery.charge: 100\nbattery.runtime: 2460\n"

  # ---- by host ----
  attic:
    backup-test.borg@%2Fsrv%2Fborg.out: |
      running: no
      since: 1790000000
      outcome: passed
      tested: ${midnight}
      restored: 3
      width: 2048
    borg.info@%2Fsrv%2Fborg.out: |
      {"archives": [{"name": "nas", "stats": {"nfiles": 48200, "original_size": 182000000000}}]}
    borg.list@%2Fsrv%2Fborg.out: |
      {"archives": [
      ${repeat 11} {"name": "nas", "start": "${daily 4h}.000000", "time": "${daily 4h}.000000"},
       {"name": "nas", "start": "${daily 4h}.000000", "time": "${daily 4h}.000000"}]}
    smart.disks@%2Fdev%2Fsda.err: "sudo: a password is required\n"
    smart.disks@%2Fdev%2Fsda.rc: "1"
  ci2:
    backup-coverage.data.out: "type=host\nsystem=Debian 13\nmacs=bc:24:11:5e:01:10\n"
  db1:
    backup-coverage.data.out: |
      type=data
      searched=1
      name=postgresql 17/main
      paths=/var/lib/postgresql/17/main
      engine=postgresql
      names=shop
      service=postgresql
      disks=sda
      files=900
      bytes=700000000
      oldest=1760000000

      type=host
      system=Debian 13
    backup-coverage.dumps@%2Fvar%2Fbackups.out: |
      type=dump
      name=shop-*.sql.gz
      engine=postgresql
      extent=all
      at=${midnight}

      type=place
      disks=sdb
    backup-test.restic@%2Fmnt%2Frestic.out: |
      running: no
      since: 1790000000
      outcome: passed
      tested: ${midnight}
      restored: 3
      width: 65536
    dumps.files@%2Fvar%2Fbackups.out: |
      ${repeat 6} complete ${midnight} 48211003 ./shop-${daily 0h}.sql.gz
      complete ${midnight} 48211003 ./shop-${daily 0h}.sql.gz
      end
    jobs.cron.out: |
      type=daemon
      state=running
      level=15
      logged=1790000000

      type=cron
      file=/etc/cron.d/shop
      account=postgres
      program=vacuumdb
      last=${midnight}
      results=0
    services.host.out: |
      {"name": "postgresql:5432", "unit": "postgresql.service", "result": "answered", "text": "accepts clients", "ms": "3"}
    units.services.out: |
      cron.service loaded active running cron
      postgresql.service loaded active running postgresql
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=postgresql.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    restic.snapshots@%2Fmnt%2Frestic.out: |
      [
      ${repeat 13} {"time": "${daily 2h}Z", "hostname": "${host}", "paths": ["/var/backups"], "summary": {"total_files_processed": 7, "total_bytes_processed": 337477021}},
       {"time": "${daily 2h}Z", "hostname": "${host}", "paths": ["/var/backups"], "summary": {"total_files_processed": 7, "total_bytes_processed": 337477021}}]
  dns1:
    backup-coverage.data.out: "type=host\nsystem=Debian 13\nmacs=bc:24:11:5e:01:01\n"
  dns2:
    /etc/pihole/custom.list: |
      192.0.2.14 nas.example.org
      192.0.2.45 laser.example.org
  docs:
    compose.projects.out: |
      [{"Name": "paperless", "Status": "running(3)", "ConfigFiles": "/srv/paperless/compose.yml"},
       {"Name": "wiki", "Status": "running(2)", "ConfigFiles": "/srv/wiki/compose.yml"},
       {"Name": "proxy", "Status": "running(1)", "ConfigFiles": "/srv/proxy/compose.yml"}]
    compose.members.out: |
      {"Name": "paperless", "State": "running", "Image": "paperless-ngx:2.19", "Project": "paperless", "Service": "web"}
      {"Name": "postgres", "State": "running", "Image": "postgres:15", "Project": "paperless", "Service": "db"}
      {"Name": "redis", "State": "running", "Image": "redis:8", "Project": "paperless", "Service": "redis"}
      {"Name": "wiki", "State": "running", "Image": "requarks/wiki:2.5", "Project": "wiki", "Service": "web"}
      {"Name": "wiki-db", "State": "running", "Image": "postgres:17", "Project": "wiki", "Service": "db"}
      {"Name": "caddy", "State": "running", "Image": "caddy:2.10", "Project": "proxy", "Service": "caddy"}
    services.host.out: >
      {"name": "https://docs.example.org/", "container": "caddy", "project": "proxy", "proxy": "caddy", "backend": "paperless",
      "upstream": "paperless:8000", "result": "answered", "text": "HTTP 200", "ms": "38",
      "starts": "Nov  3 06:00:00 2026 GMT", "ends": "Feb  1 06:00:00 2027 GMT", "issuer": "Example CA"}

      {"name": "https://wiki.example.org/", "container": "caddy", "project": "proxy", "proxy": "caddy", "backend": "wiki",
      "upstream": "wiki:3000", "result": "answered", "text": "HTTP 200", "ms": "21"}
    backup-coverage.data.out: |
      type=data
      searched=1
      name=volume paperless_media
      paths=/var/lib/docker/volumes/paperless_media/_data
      containers=paperless
      disks=sda
      files=900
      bytes=700000000
      oldest=1760000000

      type=data
      searched=1
      name=volume paperless_db
      paths=/var/lib/docker/volumes/paperless_db/_data
      containers=postgres
      engine=postgresql
      names=paperless
      databases=1
      disks=sda
      files=1300
      bytes=210000000
      oldest=1760000000

      type=data
      searched=1
      name=volume wiki_db
      paths=/var/lib/docker/volumes/wiki_db/_data
      containers=wiki-db
      engine=postgresql
      names=wiki
      databases=1
      disks=sda
      files=1100
      bytes=90000000
      oldest=1760000000

      type=host
      system=Debian 13
    backup-coverage.dumps@%2Fmnt%2Fdumps.out: |
      type=dump
      name=wiki-*.sql.gz
      engine=postgresql
      extent=all
      at=${midnight}

      type=dump
      name=paperless-*.sql.gz
      engine=postgresql
      extent=all
      at=${midnight}

      type=place
      disks=sdb
    dumps.files@%2Fmnt%2Fdumps.out: |
      ${repeat 6} complete ${midnight} 19340211 ./paperless-${daily 0h}.sql.gz
      complete ${midnight} 19340211 ./paperless-${daily 0h}.sql.gz
      ${repeat 6} complete ${midnight} 7120455 ./wiki-${daily 0h}.sql.gz
      complete ${midnight} 7120455 ./wiki-${daily 0h}.sql.gz
      end
    disk.df.out: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/sda1 ext4 ${full 2026-12-08T18:00:00Z} /
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      598a97b123d6   paperless-ngx:2.19            Up 3 weeks (healthy)            paperless
      c41f0d7e92ab   postgres:15                   Up 3 weeks (healthy)            postgres
      86a1b907d54b   redis:8                       Up 3 weeks                      redis
      3b7f5a0c81de   requarks/wiki:2.5             Up 3 weeks                      wiki
      e06d94c2b7a1   postgres:17                   Up 3 weeks (healthy)            wiki-db
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
    containers.usage.out: |
      uptime ${uptime}
      598a97b123d6 ${usage 1130}
      c41f0d7e92ab ${usage 90}
      86a1b907d54b ${usage 14}
      3b7f5a0c81de ${usage 160}
      e06d94c2b7a1 ${usage 60}
      aeafa7587164 ${usage 52}
  git:
    compose.projects.out: |
      [{"Name": "gitea", "Status": "running(1)", "ConfigFiles": "/srv/gitea/compose.yml"},
       {"Name": "proxy", "Status": "running(1)", "ConfigFiles": "/srv/proxy/compose.yml"}]
    compose.members.out: |
      {"Name": "gitea", "State": "running", "Image": "gitea/gitea:1.25", "Project": "gitea", "Service": "gitea"}
      {"Name": "caddy", "State": "running", "Image": "caddy:2.10", "Project": "proxy", "Service": "caddy"}
    services.host.out: >
      {"name": "https://git.example.org/", "container": "caddy", "project": "proxy", "proxy": "caddy", "backend": "gitea",
      "upstream": "gitea:3000", "result": "answered", "text": "HTTP 200", "ms": "27"}
    backup-coverage.data.out: |
      type=data
      searched=1
      name=/srv/gitea
      paths=/srv/gitea
      mounts=/
      containers=gitea
      files=900
      oldest=1760000000

      type=data
      searched=1
      name=/mnt/lfs
      paths=/mnt/lfs
      mounts=/mnt/lfs
      containers=gitea
      files=900
      oldest=1760000000

      type=host
      system=Debian 13
      macs=bc:24:11:5e:01:03
    tls-endpoints.endpoints@git.example.org.out: |
      CONNECTED(00000003)
      Verification: OK
          Protocol  : TLSv1.3
          Verify return code: 0 (ok)
      ==> certificate <==
      notBefore=Oct  2 06:00:00 2026 GMT
      notAfter=Dec 31 06:00:00 2026 GMT
      subject=CN=git.example.org
      issuer=CN=Example CA
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      e3bef03c5f3b   gitea/gitea:1.25              Up 3 weeks (healthy)            gitea
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
    containers.usage.out: |
      uptime ${uptime}
      e3bef03c5f3b ${usage 260}
      aeafa7587164 ${usage 52}
  gw:
    wireguard.interfaces.out: "wg0\n"
    wireguard.handshakes.out: "wg0\tbWlyYSdzIGxhcHRvcCwgaW52ZW50ZWQgZm9yIGRlbW8=\t${midnight}\n"
    wireguard.keepalives.out: "wg0\tbWlyYSdzIGxhcHRvcCwgaW52ZW50ZWQgZm9yIGRlbW8=\toff\n"
  mail:
    services.host.out: |
      {"name": "postfix:25", "unit": "postfix.service"}
    backup-coverage.data.out: "type=host\nsystem=Debian 13\nmacs=bc:24:11:5e:01:00\n"
    units.services.out: |
      cron.service loaded active running cron
      dovecot.service loaded active running dovecot
      postfix.service loaded active running postfix
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=dovecot.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=postfix.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    tls-endpoints.endpoints@mail.example.org.out: |
      CONNECTED(00000003)
      Verification: OK
          Protocol  : TLSv1.3
          Verify return code: 0 (ok)
      ==> certificate <==
      notBefore=Sep 13 06:00:00 2026 GMT
      notAfter=Dec 12 06:00:00 2026 GMT
      subject=CN=mail.example.org
      issuer=CN=Example CA
  media:
    services.host.out: &media |
      {"name": "https://films.example.org/", "container": "caddy", "proxy": "caddy", "backend": "jellyfin", "upstream": "jellyfin:8096", "result": "answered", "text": "HTTP 200", "ms": "46"}
      {"name": "https://music.example.org/", "container": "caddy", "proxy": "caddy", "backend": "navidrome", "upstream": "navidrome:4533", "result": "answered", "text": "HTTP 200", "ms": "18"}
    /srv/media/compose.yml: |
      services:
        jellyfin:
          image: jellyfin/jellyfin:latest
          restart: unless-stopped
          volumes: [./config:/config, /mnt/films:/films:ro]
        navidrome:
          image: deluan/navidrome:0.58
        caddy:
          image: caddy:2.10
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      7e89d2a13077   jellyfin/jellyfin:latest      Up 3 weeks (healthy)            jellyfin
      ec16ae183b0c   deluan/navidrome:0.58         Up 3 weeks                      navidrome
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
    containers.usage.out: |
      uptime ${uptime}
      7e89d2a13077 ${usage 840}
      ec16ae183b0c ${usage 210}
      aeafa7587164 ${usage 52}
  mon:
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      d9c0e52dd152   grafana/grafana:12.1          Up 3 weeks                      grafana
    containers.usage.out: |
      uptime ${uptime}
      d9c0e52dd152 ${usage 330}
  nas:
    backup-test.restic@%2Fmnt%2Frestic.out: |
      running: no
      since: 1790000000
      outcome: passed
      tested: ${midnight}
      restored: 3
      width: 2048
    browse.repositories.out: '{"type": "repository", "name": "/mnt/restic"}'
    browse.snapshots.out: |
      {"type": "snapshot", "name": "7c1e04b9", "time": "2026-11-22T23:10:00Z", "about": "nas", "paths": ["/tank/photos"]}
      {"type": "snapshot", "name": "e35a90d2", "time": "2026-11-21T23:10:00Z", "about": "nas", "paths": ["/tank/photos"]}
    browse.directory@%2F.out: '{"type": "directory", "name": "tank"}'
    browse.directory@%2Ftank.out: '{"type": "directory", "name": "photos"}'
    browse.directory@%2Ftank%2Fphotos.out: |
      {"type": "directory", "name": "2025", "time": "2026-01-02T10:14:00Z", "about": "drwxr-x---"}
      {"type": "directory", "name": "2026", "time": "2026-11-21T18:40:00Z", "about": "drwxr-x---"}
      {"type": "file", "name": "albums.db", "time": "2026-11-21T18:41:00Z", "about": "-rw-r-----", "size": 8814592}
    units.services.out: |
      cron.service loaded active running cron
      smbd.service loaded active running smbd
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=smbd.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    tls-endpoints.endpoints@nas.example.org.out: |
      CONNECTED(00000003)
      Verification: OK
          Protocol  : TLSv1.3
          Verify return code: 0 (ok)
      ==> certificate <==
      notBefore=Mar 14 10:00:00 2026 GMT
      notAfter=Mar 14 10:00:00 2027 GMT
      subject=CN=nas.example.org
      issuer=CN=Harbour CA
    restic.snapshots@%2Fmnt%2Frestic.out: |
      [
      ${repeat 13} {"time": "${daily 1390m}Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "${daily 1390m}Z", "hostname": "${host}", "paths": ["/tank/photos"]}]
    zpool.list.out: "tank\t23991687315456\t14634929262428\t9356758053028\t-\t-\t9\t61\t1.00\tONLINE\t-\n"
    zpool.text.out: |2
        pool: tank
       state: ONLINE
        scan: scrub repaired 0B in 05:11:42 with 0 errors on Sun Nov  8 05:35:43 2026
      config:
              NAME        STATE     READ WRITE CKSUM
              tank        ONLINE       0     0     0
                raidz2-0  ONLINE       0     0     0
                  sda     ONLINE       0     0     0
                  sdb     ONLINE       0     0     0
                  sdc     ONLINE       0     0     0
                  sdd     ONLINE       0     0     0
                  sde     ONLINE       0     0     0
                  sdf     ONLINE       0     0     0
      errors: No known data errors
  pbs:
    pbs-backups.snapshots.out: |
      [
      ${repeat 13} {"backup-type":"vm","backup-id":"100","backup-time":${midnight},"size":34359738368},
      ${repeat 13} {"backup-type":"ct","backup-id":"101","backup-time":${midnight},"size":2147483648},
      ${repeat 13} {"backup-type":"ct","backup-id":"103","backup-time":${midnight},"size":12884901888},
      ${repeat 6} {"backup-type":"vm","backup-id":"110","backup-time":${midnight},"size":42949672960},
      ${repeat 13} {"backup-type":"vm","backup-id":"111","backup-time":${midnight},"size":68719476736},
       {"backup-type":"vm","backup-id":"100","backup-time":${midnight},"size":34359738368,"verification":{"state":"ok"}},
       {"backup-type":"ct","backup-id":"101","backup-time":${midnight},"size":2147483648,"verification":{"state":"ok"}},
       {"backup-type":"ct","backup-id":"103","backup-time":${midnight},"size":12884901888,"verification":{"state":"ok"}},
       {"backup-type":"vm","backup-id":"110","backup-time":${midnight},"size":42949672960,"verification":{"state":"ok"}},
       {"backup-type":"vm","backup-id":"111","backup-time":${midnight},"size":68719476736,"verification":{"state":"ok"}}]
  pbx:
    units.services.out: |
      asterisk.service loaded active running asterisk
      cron.service loaded active running cron
      ssh.service loaded active running ssh
    units.shown.out: "Id=asterisk.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5061 0.0.0.0:* users:(("asterisk",pid=848,fd=3))
  print:
    units.services.out: |
      cron.service loaded active running cron
      cups.service loaded active running cups
      ssh.service loaded active running ssh
    units.shown.out: "Id=cron.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=cups.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n\n\
      Id=ssh.service\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
    cups.lpstat.out: |
      scheduler is running
      label accepting requests since Mon Nov  2 09:00:00 2026
      laser accepting requests since Mon Nov  2 09:00:00 2026
      printer laser is idle.  enabled since Mon Nov  2 09:00:00 2026
      printer label is idle.  enabled since Mon Nov  2 09:00:00 2026
  pve1:
    proxmox-guests.configs.out: |
      cluster=harbour-3fa9c1

      id=100
      kind=VM
      name=mail
      here=1
      macs=bc:24:11:5e:01:00
      saved=${midnight}
      saved_name=mail
      by=PBS
      elsewhere=1
      whole=1

      id=101
      kind=CT
      name=dns1
      here=1
      macs=bc:24:11:5e:01:01
      saved=${midnight}
      saved_name=dns1
      by=PBS
      elsewhere=1
      whole=1
      mounts=/

      id=102
      kind=VM
      name=lab
      here=1
      macs=bc:24:11:5e:01:02

      id=103
      kind=CT
      name=git
      here=1
      macs=bc:24:11:5e:01:03
      saved=${midnight}
      saved_name=git
      by=PBS
      elsewhere=1
      mounts=/
    proxmox-guests.machines.out: |
      [{"vmid": 100, "name": "mail", "status": "running", "qmpstatus": "running", "uptime": 1987200,
        "cpus": 2, "cpu": 0.05, "mem": 1395864371, "maxmem": 2147483648},
       {"vmid": 102, "name": "lab", "status": "stopped", "qmpstatus": "stopped", "uptime": 0,
        "cpus": 2, "cpu": 0, "mem": 0, "maxmem": 2147483648}]
    proxmox-guests.containers.out: |
      [{"vmid": 101, "name": "dns1", "status": "running", "uptime": 1987260,
        "cpus": 2, "cpu": 0.02, "mem": 214748364, "maxmem": 1073741824},
       {"vmid": 103, "name": "git", "status": "running", "uptime": 1987230,
        "cpus": 2, "cpu": 0.04, "mem": 966367641, "maxmem": 2147483648}]
    proxmox-guests.onboot.out: |
      /etc/pve/qemu-server/100.conf:onboot: 1
      /etc/pve/lxc/101.conf:onboot: 1
      /etc/pve/lxc/103.conf:onboot: 1
    proxmox-backup-jobs.jobs.out: |
      [{"id": "nightly", "type": "vzdump", "enabled": 1, "schedule": "00:00", "storage": "pbs",
        "vmid": "100,101,103,110,111"}]
    proxmox-backup-jobs.uncovered.out: '[{"vmid": 102, "name": "lab", "type": "qemu"}]'
    proxmox-backup-jobs.scheduler.out: "active\n"
    proxmox-nodes.cluster.out: |
      [{"type": "cluster", "name": "harbour", "nodes": 2, "quorate": 1},
       {"type": "node", "name": "pve1", "online": 1, "local": 1},
       {"type": "node", "name": "pve2", "online": 1, "local": 0}]
    quorum.quorumtool.out: |
      Nodes:            2
      Quorate:          Yes
      Expected votes:   3
      Total votes:      3
      Quorum:           2
          Nodeid      Votes    Qdevice Name
      0x00000001          1    A,V,NMW 192.0.2.11 (local)
      0x00000002          1    A,V,NMW 192.0.2.12
      0x00000000          1            Qdevice
  pve2:
    proxmox-guests.configs.out: |
      cluster=harbour-3fa9c1

      id=110
      kind=VM
      name=ci2
      here=1
      macs=bc:24:11:5e:01:10
      saved=${midnight}
      saved_name=ci2
      by=PBS
      elsewhere=1
      whole=1

      id=111
      kind=VM
      name=siem
      here=1
      macs=bc:24:11:5e:01:11
      saved=${midnight}
      saved_name=siem
      by=PBS
      elsewhere=1
      whole=1
    proxmox-guests.machines.out: |
      [{"vmid": 110, "name": "ci2", "status": "running", "qmpstatus": "running", "uptime": 1900800,
        "cpus": 2, "cpu": 0.03, "mem": 858993459, "maxmem": 2147483648},
       {"vmid": 111, "name": "siem", "status": "running", "qmpstatus": "running", "uptime": 1900830,
        "cpus": 2, "cpu": 0.06, "mem": 3113851289, "maxmem": 4294967296}]
    proxmox-guests.containers.out: "[]"
    proxmox-guests.onboot.out: |
      /etc/pve/qemu-server/110.conf:onboot: 1
      /etc/pve/qemu-server/111.conf:onboot: 1
    proxmox-nodes.cluster.out: |
      [{"type": "cluster", "name": "harbour", "nodes": 2, "quorate": 1},
       {"type": "node", "name": "pve1", "online": 1, "local": 0},
       {"type": "node", "name": "pve2", "online": 1, "local": 1}]
    quorum.quorumtool.out: |
      Nodes:            2
      Quorate:          Yes
      Expected votes:   3
      Total votes:      3
      Quorum:           2
          Nodeid      Votes    Qdevice Name
      0x00000001          1    A,V,NMW 192.0.2.11
      0x00000002          1    A,V,NMW 192.0.2.12 (local)
      0x00000000          1            Qdevice
  qnet:
    qnetd.unit.out: "active\n"
    qnetd.status.out: "Connected clients: 2\nConnected clusters: 1\n"
    qnetd.list.out: |
      Cluster "harbour":
          Node ID 1:
              Configured node list: 1, 2
              Membership node list: 1, 2
              Vote: No change (ACK)
          Node ID 2:
              Configured node list: 1, 2
              Membership node list: 1, 2
              Vote: No change (ACK)
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5403 0.0.0.0:* users:(("corosync-qnetd",pid=1034,fd=3))
  siem:
    backup-coverage.data.out: "type=host\nsystem=Debian 13\nmacs=bc:24:11:5e:01:11\n"
  trap:
    honeypots.cowrie.out: ""
  web1:
    services.host.out: >
      {"name": "https://www.example.org/", "container": "caddy", "result": "answered", "text": "HTTP 200", "ms": "31",
      "starts": "Oct 28 06:00:00 2026 GMT", "ends": "Jan 26 06:00:00 2027 GMT", "issuer": "Example CA"}

  # ---- what happens ----
  down: {unreachable: connection timed out after 10s}
  up: {unreachable: null}
  memory-short: {memory.memory.out: "MemTotal: 8388608 kB\nMemAvailable: 754974 kB\n"}
  memory-free: {memory.memory.out: *memory}
  disk-full:
    disk.df.out: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/sda1 ext4 62914560 60397978 2516582 96% /
  disk-pruned: {disk.df.out: *disk}
  grafana-by-hand:
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      d9c0e52dd152   grafana/grafana:12.2          Up 9 minutes                    grafana
  manager-port:
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5061 0.0.0.0:* users:(("asterisk",pid=848,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5038 0.0.0.0:* users:(("asterisk",pid=848,fd=3))
  new-kernel:
    restarts.needrestart.out: |
      NEEDRESTART-VER: 3.11
      NEEDRESTART-KCUR: 6.12.48
      NEEDRESTART-KEXP: 6.12.57
      NEEDRESTART-KSTA: 3
  on-battery:
    ups.ups@rack.out: "ups.status: OB\nups.load: 23\nbattery.charge: 98\nbattery.runtime: 2460\n"
  no-paper:
    cups.lpstat.out: |
      scheduler is running
      label accepting requests since Mon Nov  2 09:00:00 2026
      laser accepting requests since Mon Nov  2 09:00:00 2026
      printer laser is idle.  enabled since Mon Nov  2 09:00:00 2026
      printer label disabled since Mon Nov 23 16:02:00 2026 -
      	paper tray is empty
  installer:
    logins.last.out: |
      mira pts/0 192.0.2.10 Mon Nov 23 21:06 - 21:09 (00:03)
      mira pts/0 192.0.2.10 Tue Nov 10 08:31 - 08:44 (00:13)
    /etc/sudoers.d/backup: |
      # The nightly backup reads /etc.
      backup ALL=(root) NOPASSWD: /usr/bin/tar *
  backup-missed:
    inspect.journal@%2Arestic%2A%20%2Abackup%2A.out: |
      Mon 2026-11-23 22:40:12 UTC restic-drill.service[40188]: signal terminated received
      Mon 2026-11-23 23:10:01 UTC restic-backup.service[41502]: repository is already locked exclusively by PID 40188
      Mon 2026-11-23 23:10:01 UTC init.scope[1]: restic-backup.service: Failed with result 'exit-code'.
    restic.snapshots@%2Fmnt%2Frestic.out: |
      [{"time": "2026-11-22T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-21T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-20T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-19T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-18T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-17T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-16T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-15T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-14T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-13T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-12T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-11T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]}]
  backup-made:
    restic.snapshots@%2Fmnt%2Frestic.out: |
      [{"time": "${daily 432m}Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-22T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-21T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-20T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-19T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-18T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-17T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-16T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-15T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-14T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-13T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-12T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]},
       {"time": "2026-11-11T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]}]
  disk-faulted:
    zpool.list.out: "tank\t23991687315456\t14634929262428\t9356758053028\t-\t-\t9\t61\t1.00\tDEGRADED\t-\n"
    zpool.text.out: |2
        pool: tank
       state: DEGRADED
        scan: scrub repaired 0B in 05:11:42 with 0 errors on Sun Nov  8 05:35:43 2026
      config:
              NAME        STATE     READ WRITE CKSUM
              tank        DEGRADED     0     0     0
                raidz2-0  DEGRADED     0     0     0
                  sda     ONLINE       0     0     0
                  sdb     ONLINE       0     0     0
                  sdc     ONLINE       0     0     0
                  sdd     ONLINE       0     0     0
                  sde     FAULTED     14    63     0  too many errors
                  sdf     ONLINE       0     0     0
      errors: No known data errors
  restart-loop:
    package-log.upgrades.out: "2026-11-24 03:08:40 upgrade docker-ce:amd64 28.5.1 28.5.2\n"
    services.host.out: |
      {"name": "https://films.example.org/", "container": "caddy", "proxy": "caddy", "backend": "jellyfin", "upstream": "jellyfin:8096", "result": "error", "text": "HTTP 502"}
      {"name": "https://music.example.org/", "container": "caddy", "proxy": "caddy", "backend": "navidrome", "upstream": "navidrome:4533", "result": "answered", "text": "HTTP 200", "ms": "18"}
    inspect.container-log@jellyfin.out: |
      2026-11-24T07:11:22Z [INF] Main: starting
      2026-11-24T07:11:24Z [FTL] Main: the plugin in /config/plugins/subtitles needs version 10.10
      2026-11-24T07:11:42Z [INF] Main: starting
      2026-11-24T07:11:44Z [FTL] Main: the plugin in /config/plugins/subtitles needs version 10.10
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      7e89d2a13077   jellyfin/jellyfin:latest      Restarting (1) 6 seconds ago    jellyfin
      ec16ae183b0c   deluan/navidrome:0.58         Up 3 weeks                      navidrome
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
  jellyfin-runs:
    services.host.out: *media
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      7e89d2a13077   jellyfin/jellyfin:10.10.3     Up About a minute (healthy)     jellyfin
      ec16ae183b0c   deluan/navidrome:0.58         Up 3 weeks                      navidrome
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
  one-client:
    qnetd.status.out: "Connected clients: 1\nConnected clusters: 1\n"
    qnetd.list.out: |
      Cluster "harbour":
          Node ID 1:
              Configured node list: 1, 2
              Membership node list: 1
              Vote: No change (ACK)
  alone:
    proxmox-nodes.cluster.out: |
      [{"type": "cluster", "name": "harbour", "nodes": 2, "quorate": 1},
       {"type": "node", "name": "pve1", "online": 1, "local": 1},
       {"type": "node", "name": "pve2", "online": 0, "local": 0}]
    quorum.quorumtool.out: |
      Nodes:            1
      Quorate:          Yes
      Expected votes:   3
      Total votes:      2
      Quorum:           2
          Nodeid      Votes    Qdevice Name
      0x00000001          1    A,V,NMW 192.0.2.11 (local)
      0x00000000          1            Qdevice

  # ---- the week's updates ----
  # In a folded text, an empty line ends a line of JSON.
  updates-web:
    updates.apt.out: &updates |
      Inst curl [8.14.1-2] (8.14.1-3 Debian:13.2/stable [amd64])
      Inst libssl3t64 [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
      Inst openssl [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
    preview.package.out: &restarts-ssh |
      fact restarts units="ssh.service"
    image-updates.images.out: >
      {"name": "web", "directory": "/srv/web", "image": "caddy:2.10", "repository": "caddy", "tag": "2.10", "in": ["compose.yml"],
      "answer": {"version": "2.10", "candidates": [{"tag": "2.11", "version": "2.11", "seen": "1794900000", "verb": "update", "class": "minor",
      "notes": "https://github.com/caddyserver/caddy/releases",
      "digest": "sha256:093dac35674029aeeb0b6746c84e991a7b99642e71e2ab4db8001c09ed3f054a"}]}}
  updates-git:
    updates.apt.out: *updates
    preview.package.out: *restarts-ssh
    image-updates.images.out: >
      {"name": "gitea", "directory": "/srv/gitea", "image": "gitea/gitea:1.25", "repository": "gitea/gitea", "tag": "1.25", "in": ["compose.yml"],
      "answer": {"version": "1.25", "candidates": [{"tag": "1.26", "version": "1.26", "seen": "1794900000", "verb": "update", "class": "minor",
      "notes": "https://github.com/go-gitea/gitea/releases",
      "digest": "sha256:e87ab0067179cc389da8ef85787d5e80823b96947df420593fb5064c6911d3bb"}]}}

      {"name": "proxy", "directory": "/srv/proxy", "image": "caddy:2.10", "repository": "caddy", "tag": "2.10", "in": ["compose.yml"],
      "answer": {"version": "2.10", "candidates": [{"tag": "2.11", "version": "2.11", "seen": "1794900000", "verb": "update", "class": "minor",
      "notes": "https://github.com/caddyserver/caddy/releases",
      "digest": "sha256:093dac35674029aeeb0b6746c84e991a7b99642e71e2ab4db8001c09ed3f054a"}]}}
    preview.compose@%2Fsrv%2Fgitea.out: |
      fact copied source="/srv/gitea/data"
      fact copy-size size="1.2 GB" free="31 GB" seconds="12"
  updates-docs:
    updates.apt.out: |
      Inst libssl3t64 [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
      Inst openssl [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
    preview.package.out: *restarts-ssh
    image-updates.images.out: >
      {"name": "paperless", "directory": "/srv/paperless", "image": "paperless-ngx:2.19", "repository": "paperless-ngx", "tag": "2.19", "in": ["compose.yml"],
      "answer": {"version": "2.19", "candidates": [{"tag": "2.20", "version": "2.20", "seen": "1794900000", "verb": "update", "class": "minor",
      "notes": "https://github.com/paperless-ngx/paperless-ngx/releases",
      "digest": "sha256:5d1c7be0a3f94c2688e1b07f4a9d63c5e2087b1fd94a6c30b8e5f7129ac4d06e"}]}}

      {"name": "paperless", "directory": "/srv/paperless", "image": "postgres:15", "repository": "postgres", "tag": "15", "in": ["compose.yml"],
      "loads": "0", "beyond": "fact postgres-replicates container=\"postgres\"",
      "answer": {"version": "15", "database": "1", "candidates": [{"tag": "17", "version": "17", "seen": "1794900000", "verb": "update", "class": "major",
      "digest": "sha256:ba2e779006c7b4376373ec88a5501d369d53cf47ed11c604428c63057b2a2117"}]}}

      {"name": "proxy", "directory": "/srv/proxy", "image": "caddy:2.10", "repository": "caddy", "tag": "2.10", "in": ["compose.yml"],
      "answer": {"version": "2.10", "candidates": [{"tag": "2.11", "version": "2.11", "seen": "1794900000", "verb": "update", "class": "minor",
      "notes": "https://github.com/caddyserver/caddy/releases",
      "digest": "sha256:093dac35674029aeeb0b6746c84e991a7b99642e71e2ab4db8001c09ed3f054a"}]}}
    preview.compose@%2Fsrv%2Fpaperless.out: |
      fact copied source="paperless_db"
      fact copied source="paperless_media"
      fact copy-size size="868 MB" free="7.8 GB" seconds="9"
  updates-db:
    updates.apt.out: *updates
    preview.package.out: |
      fact restarts units="postgresql.service ssh.service"
  updates-mail:
    updates.apt.out: |
      Inst libssl3t64 [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
      Inst openssl [3.5.1-1] (3.5.4-1 Debian-Security:13/stable-security [amd64])
      Inst postfix [3.10.4-1] (3.10.5-1 Debian:13.2/stable [amd64])
    preview.package.out: |
      fact restarts units="dovecot.service postfix.service ssh.service"
  packages-upgraded:
    updates.apt.out: *no-updates
