# The hosts of `opsdeck demo`. They are directories, and have no address that could be mistaken for a real one.
estate: harbour
sweep: {every: 60s}
hosts:
  bastion: {transport: replay, replay: hosts/bastion, tags: [linux]}
  gw:
    transport: replay
    replay: hosts/gw
    tags: [linux, wireguard]
  pve1: {transport: replay, replay: hosts/pve1, tags: [linux, proxmox, cluster]}
  pve2:
    transport: replay
    replay: hosts/pve2
    tags: [linux, proxmox, cluster]
    without: [proxmox-backup-jobs] # pve1 reports them for the whole cluster
  qnet: {transport: replay, replay: hosts/qnet, tags: [linux, qnetd]}
  pbs:
    transport: replay
    replay: hosts/pbs
    tags: [linux, pbs-client]
    params: {pbs_repository: "look@pbs@localhost:main", pbs_password_file: /etc/opsdeck/pbs}
  nas:
    transport: replay
    replay: hosts/nas
    tags: [linux, zfs, restic, ups, tls]
    params: {restic_repos: [{name: /mnt/restic, test_gb: 20}], backup_hours: 24, ups: [rack],
      tls_endpoints: [nas.example.org]}
  dns1:
    transport: replay
    replay: hosts/dns1
    guest: harbour-3fa9c1/101/bc:24:11:5e:01:01
    tags: [linux, pihole]
  dns2:
    transport: replay
    replay: hosts/dns2
    tags: [linux, pihole]
  media:
    transport: replay
    replay: hosts/media
    tags: [linux, containers, package-log]
  web1:
    transport: replay
    replay: hosts/web1
    tags: [linux, containers, compose]
    labels: [web]
  web2:
    transport: replay
    replay: hosts/web2
    tags: [linux, containers, compose]
    labels: [web]
  git:
    transport: replay
    replay: hosts/git
    guest: harbour-3fa9c1/103/bc:24:11:5e:01:03
    tags: [linux, containers, compose, tls]
    params: {tls_endpoints: [git.example.org]}
  ci1: {transport: replay, replay: hosts/ci1, tags: [linux]}
  ci2:
    transport: replay
    replay: hosts/ci2
    guest: harbour-3fa9c1/110/bc:24:11:5e:01:10
    tags: [linux]
  k1: {transport: replay, replay: hosts/k1, tags: [linux, kubernetes]}
  k2: {transport: replay, replay: hosts/k2, tags: [linux, kubernetes]}
  k3: {transport: replay, replay: hosts/k3, tags: [linux, kubernetes]}
  db1:
    transport: replay
    replay: hosts/db1
    tags: [linux, restic, dumps]
    params: {restic_repos: [{name: /mnt/restic, test_gb: 20}], backup_hours: 24, dump_dirs: [/var/backups]}
  mon: {transport: replay, replay: hosts/mon, tags: [linux, containers]}
  mail:
    transport: replay
    replay: hosts/mail
    guest: harbour-3fa9c1/100/bc:24:11:5e:01:00
    tags: [linux, tls]
    params: {tls_endpoints: [mail.example.org]}
  pbx: {transport: replay, replay: hosts/pbx, tags: [linux]}
  print: {transport: replay, replay: hosts/print, tags: [linux, cups]}
  agent: {transport: replay, replay: hosts/agent, tags: [linux]}
  sync:
    transport: replay
    replay: hosts/sync
    tags: [linux]
  docs:
    transport: replay
    replay: hosts/docs
    tags: [linux, containers, compose, dumps]
    params:
      dump_dirs: [/mnt/dumps]
  siem:
    transport: replay
    replay: hosts/siem
    guest: harbour-3fa9c1/111/bc:24:11:5e:01:11
    tags: [linux]
  trap:
    transport: replay
    replay: hosts/trap
    tags: [linux, honeypot]
    params: {honeypot_quiet: true}
  gpu: {transport: replay, replay: hosts/gpu, tags: [linux]}
  attic:
    transport: replay
    replay: hosts/attic
    tags: [linux, borg, smart]
    params: {borg_repos: [{name: /srv/borg, test_gb: 20}], disks: [/dev/sda]}
