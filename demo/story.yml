# What happens in `opsdeck demo`, in the order of time. An event is one of:
#
#   sweep: all, or {HOST: SCENE, ...}    show scenes of hosts.yml (null: none), and check these hosts
#   propose: PROPOSAL                    by the agent, wren
#   adopt: all, approve: ID, reject: ID  by the operator, mira, with `why`

now: 2026-11-24T07:12:00Z
last_visit: 2026-11-23T23:05:00Z
earlier_proposals: 37

events:
  - {at: 2026-11-10T09:00:00Z, adopt: all, why: I read all of these after the move to the new rack.}
  - {at: 2026-11-10T09:01:00Z, sweep: all}
  - {at: 2026-11-11T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-12T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-13T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-14T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-15T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-16T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-17T06:30:00Z, sweep: {docs: null, mon: grafana-by-hand}}
  - {at: 2026-11-18T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-19T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-20T06:30:00Z, sweep: {docs: null}}
  - {at: 2026-11-21T06:30:00Z, sweep: {docs: null, mail: null}}
  - {at: 2026-11-22T06:30:00Z, sweep: {docs: null, pbx: manager-port}}
  - {at: 2026-11-23T06:30:00Z, sweep: {gpu: new-kernel}}
  - {at: 2026-11-23T07:00:00Z, sweep: all}
  - at: 2026-11-23T09:58:00Z
    propose:
      title: copy the printer's new name from dns1
      reason: dns1 calls the printer print.example.org since Friday. dns2 still has the old name.
      runbook: pihole
      steps:
        - file: /etc/pihole/custom.list
          host: dns2
          content: |
            192.0.2.14 nas.example.org
            192.0.2.45 print.example.org
        - {unit: pihole-FTL.service, do: reload, host: dns2}
      verify: [{check: pihole, host: dns2}]
  - {at: 2026-11-23T10:05:00Z, approve: P-38, why: Both resolvers must give the same answer.}
  - {at: 2026-11-23T12:00:00Z, sweep: all}
  - {at: 2026-11-23T13:20:00Z, sweep: {gw: memory-short}}
  - {at: 2026-11-23T13:26:00Z, sweep: {gw: memory-free}}
  - {at: 2026-11-23T15:48:00Z, sweep: {nas: on-battery}}
  - {at: 2026-11-23T15:48:40Z, sweep: {nas: ups}}
  - {at: 2026-11-23T16:02:00Z, sweep: {print: no-paper}}
  - at: 2026-11-23T16:11:00Z
    propose:
      title: install the new firmware
      reason: The release notes mention a memory leak, and gw was short of memory at 13:20.
      steps: [{unit: firmware-update.service, do: restart, host: gw}]
      verify: [{check: wireguard, host: gw}]
  - {at: 2026-11-23T16:20:00Z, reject: P-39, why: A failed update would lock me out. Wait until I am on site.}
  - {at: 2026-11-23T17:00:00Z, sweep: all}
  # An installer lets the account `backup` run tar with any arguments, which is as good as root.
  - at: 2026-11-23T21:10:00Z
    sweep: {db1: installer, docs: installer, git: installer, mail: installer,
      media: installer, sync: installer, web1: installer, web2: installer}
  - {at: 2026-11-23T22:00:00Z, sweep: all}
  - {at: 2026-11-23T22:50:00Z, sweep: {ci1: disk-full}}
  - {at: 2026-11-23T23:11:00Z, sweep: {nas: backup-missed}}
  - {at: 2026-11-24T00:30:00Z, sweep: {ci1: disk-pruned}}
  - {at: 2026-11-24T02:14:00Z, sweep: {nas: disk-faulted}}
  - {at: 2026-11-24T03:00:00Z, sweep: all}
  - {at: 2026-11-24T03:10:00Z, sweep: {media: restart-loop}}
  - at: 2026-11-24T03:31:00Z
    propose:
      title: pin jellyfin at 10.10.3
      reason: Docker's upgrade pulled jellyfin:latest at 03:10, and it has restarted every 20 seconds since. 10.10.3 ran for weeks.
      runbook: containers
      steps:
        - file: /srv/media/compose.yml
          host: media
          content: |
            services:
              jellyfin:
                image: jellyfin/jellyfin:10.10.3
                restart: unless-stopped
                volumes: [./config:/config, /mnt/films:/films:ro]
              navidrome:
                image: deluan/navidrome:0.58
              caddy:
                image: caddy:2.10
        - {unit: media.service, do: restart, host: media}
      verify: [{check: containers, host: media}]
  - {at: 2026-11-24T06:40:00Z, sweep: {pve2: null, ci2: null, siem: null}}
  # The cluster keeps its quorum by the vote of qnet.
  - {at: 2026-11-24T06:41:00Z, sweep: {pve2: down, ci2: down, siem: down, pve1: alone, qnet: one-client}}
  - {at: 2026-11-24T06:42:00Z, sweep: {qnet: null}}
  - at: 2026-11-24T06:52:00Z
    propose:
      title: unlock restic and back up again
      reason: A restore test that was stopped at 22:40 left its lock, so the backup at 23:10 ended at once.
      runbook: restic
      steps:
        - {unit: restic-unlock.service, do: restart, host: nas}
        - {unit: restic-backup.service, do: restart, host: nas}
      verify: [{check: restic, host: nas}]
  - at: 2026-11-24T07:00:00Z
    sweep: {web1: updates-web, web2: updates-web, git: updates-git, docs: updates-docs, db1: updates-db, mail: updates-mail}
  - {at: 2026-11-24T07:11:48Z, sweep: all}

  # While the cockpit is open.
  - {at: 2026-11-24T07:14:30Z, sweep: {pve2: up, pve1: pve1, qnet: qnet}}
  - {at: 2026-11-24T07:14:50Z, sweep: {ci2: up, siem: up}}
