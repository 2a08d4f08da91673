# What the hosts of `opsdeck demo` answer.
#
# A scene is a set of files that is laid over a host. A name that starts with / is a file on the host.
# Any other is a sample (src/port/replay.h), which null removes. A host begins with the scenes that are
# named like its tags, and then like itself; story.yml shows the others. Samples may contain:
#
#   ${host}                      the host's name
#   ${load} ${memory} ${disk}    figures that rise and fall with the day
#   ${full TIME}                 like ${disk}, but it grows until it is full at that time
#   ${daily 2h}                  the last time that it was 02:00
#   ${midnight}                  the last midnight, in seconds since 1970

# The demo has no other checks than these.
checks: [borg, containers, cups, disk, honeypots, kubernetes-nodes, load, memory, pbs-backups, pihole, ports,
  proxmox-nodes, quorum, reachable, restarts, restic, smart, sudoers, tls-endpoints, ups, wireguard, zpool]

# The scene that follows when a unit is restarted: the first whose condition holds.
units:
  media.service:
    - {if: /srv/media/compose.yml, has: "jellyfin:latest", scene: restart-loop}
    - {scene: jellyfin-runs}
  restic-backup.service:
    - {scene: backup-made}

scenes:
  # ---- by tag ----
  linux:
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
  containers:
    containers.ended.out: ""
    containers.journal.out: ""
  web:
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:443 0.0.0.0:* users:(("docker-proxy",pid=972,fd=3))
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      0da2e7fa0ba9   techarohq/anubis:v1.23        Up 3 weeks (healthy)            anubis
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
  cluster:
    proxmox-nodes.versions.out: |
      proxmox-ve: 9.1.0 (running kernel: 6.12.48)
      pve-manager: 9.1.1 (running version: 9.1.1/0123456789abcdef)
    quorum.unit.out: "active\n"
    quorum.nodes.out: |
      nodelist.node.0.ring0_addr (str) = 192.0.2.11
      nodelist.node.1.ring0_addr (str) = 192.0.2.12
  kubernetes:
    kubernetes-nodes.k3s.out: |
      {"kind": "List", "items": [
        {"metadata": {"name": "k1"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"metadata": {"name": "k2"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"metadata": {"name": "k3"},
         "status": {"nodeInfo": {"kubeletVersion": "v1.34.1"}, "conditions": [{"type": "Ready", "status": "True"}]}}]}
  pihole:
    pihole.status.out: "  [✓] FTL is listening on port 53\n  [✓] Pi-hole blocking is enabled\n"
    pihole.summary.rc: absent
    pihole.messages.rc: absent
    pihole.gravity.out: "${midnight}\n"
  ups:
    ups.names.out: "rack\n"
    ups.ups@rack.out: "ups.status: OL\nups.load: 23\nbattery.charge: 100\nbattery.runtime: 2460\n"

  # ---- by host ----
  attic:
    borg.journal.out: ""
    borg.list.out: '{"archives": [{"name": "nas", "start": "${daily 4h}.000000", "time": "${daily 4h}.000000"}]}'
    smart.disks@%2Fdev%2Fsda.err: "sudo: a password is required\n"
    smart.disks@%2Fdev%2Fsda.rc: "1"
  db1:
    restic.journal.out: ""
    restic.snapshots.out: '[{"time": "${daily 2h}Z", "hostname": "${host}", "paths": ["/var/backups"]}]'
  dns2:
    /etc/pihole/custom.list: |
      192.0.2.14 nas.example.org
      192.0.2.45 laser.example.org
  docs:
    disk.df.out: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/sda1 ext4 ${full 2026-12-08T18:00:00Z} /
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      598a97b123d6   paperless-ngx:2.19            Up 3 weeks (healthy)            paperless
      86a1b907d54b   redis:8                       Up 3 weeks                      redis
  git:
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      e3bef03c5f3b   gitea/gitea:1.25              Up 3 weeks (healthy)            gitea
  gw:
    wireguard.interfaces.out: "wg0\n"
    wireguard.handshakes.out: "wg0\tbWlyYSdzIGxhcHRvcCwgaW52ZW50ZWQgZm9yIGRlbW8=\t${midnight}\n"
    wireguard.keepalives.out: "wg0\tbWlyYSdzIGxhcHRvcCwgaW52ZW50ZWQgZm9yIGRlbW8=\toff\n"
  mail:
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
  mon:
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      d9c0e52dd152   grafana/grafana:12.2          Up 3 weeks                      grafana
  nas:
    restic.snapshots.out: '[{"time": "${daily 1390m}Z", "hostname": "${host}", "paths": ["/tank/photos"]}]'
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
    pbs-backups.journal.out: ""
    pbs-backups.snapshots.out: |
      [{"backup-type": "vm", "backup-id": "100", "backup-time": ${midnight}, "size": 8589934592,
        "verification": {"state": "ok"}},
       {"backup-type": "ct", "backup-id": "101", "backup-time": ${midnight}, "size": 8589934592,
        "verification": {"state": "ok"}}]
  pbx:
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5061 0.0.0.0:* users:(("asterisk",pid=848,fd=3))
  print:
    cups.lpstat.out: |
      scheduler is running
      label accepting requests since Mon Nov  2 09:00:00 2026
      laser accepting requests since Mon Nov  2 09:00:00 2026
      printer laser is idle.  enabled since Mon Nov  2 09:00:00 2026
      printer label is idle.  enabled since Mon Nov  2 09:00:00 2026
  pve1:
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
    ports.ss.out: |
      tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=724,fd=3))
      tcp LISTEN 0 128 0.0.0.0:5403 0.0.0.0:* users:(("corosync-qnetd",pid=1034,fd=3))
  trap:
    honeypots.cowrie.out: ""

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
    /etc/sudoers.d/backup: |
      # The nightly backup reads /etc.
      backup ALL=(root) NOPASSWD: /usr/bin/tar *
  backup-missed:
    restic.journal.out: |
      Mon 2026-11-23 22:40:12 UTC restic-drill.service[40188]: signal terminated received
      Mon 2026-11-23 23:10:01 UTC restic-backup.service[41502]: repository is already locked exclusively by PID 40188
      Mon 2026-11-23 23:10:01 UTC init.scope[1]: restic-backup.service: Failed with result 'exit-code'.
    restic.snapshots.out: '[{"time": "2026-11-22T23:10:00Z", "hostname": "${host}", "paths": ["/tank/photos"]}]'
  backup-made:
    restic.snapshots.out: '[{"time": "${daily 432m}Z", "hostname": "${host}", "paths": ["/tank/photos"]}]'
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
    containers.journal.out: |
      2026-11-24T07:11:22+0000 jellyfin[812]: [INF] Main: starting
      2026-11-24T07:11:24+0000 jellyfin[812]: [FTL] Main: the plugin in /config/plugins/subtitles needs version 10.10
      2026-11-24T07:11:42+0000 jellyfin[812]: [INF] Main: starting
      2026-11-24T07:11:44+0000 jellyfin[812]: [FTL] Main: the plugin in /config/plugins/subtitles needs version 10.10
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      7e89d2a13077   jellyfin/jellyfin:latest      Restarting (1) 6 seconds ago    jellyfin
      ec16ae183b0c   deluan/navidrome:0.58         Up 3 weeks                      navidrome
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
  jellyfin-runs:
    containers.docker.out: |
      CONTAINER ID   IMAGE                         STATUS                          NAMES
      7e89d2a13077   jellyfin/jellyfin:10.10.3     Up About a minute (healthy)     jellyfin
      ec16ae183b0c   deluan/navidrome:0.58         Up 3 weeks                      navidrome
      aeafa7587164   caddy:2.10                    Up 3 weeks                      caddy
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
