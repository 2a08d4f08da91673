about: >-
  Reboot the host, as its last step. With if-needed, only if a package has asked for it, or a kernel
  was installed since the boot. Hosts are rebooted one at a time. The next follows when this one is
  back, and with it its vote, services, mounts and containers, as far as their checks were ok
  when this was proposed. A Proxmox node starts all guests again that ran before.
object: {name: now|if-needed, pattern: 'now|if-needed', help: now or if-needed}
verbs: [host]
does: {host: reboot}
default: host
destructive: [host]
verify: [quorum, qdevice, qnetd, units, mounts, zpool, ceph, containers, compose, swarm, kubernetes-nodes,
  proxmox-storage, proxmox-ha, asterisk, tailscale]
timeout: 1h
include: node
facts:
  note:
    onboot-guests: Proxmox also starts the guests with onboot that are stopped now
    not-needed: nothing asks for a reboot now
    not-needed-yet: nothing asks for a reboot now, but the earlier steps may
    waits-for-tasks: the reboot waits up to 55 minutes for the tasks of the backup server
    waits-for-backup: '{program} is running, and the reboot waits up to 55 minutes for it'
    guests-restart: the guests that run are shut down and started again, also those without onboot
    other-guests-restart: the other guests that run are shut down and started again, also those without onboot
    needed: '{why:fact}'
  warn:
    ha-migrates: the guests under high availability MOVE to other nodes first, and back afterwards (shutdown_policy=migrate)
    ha-fails-over: the guests under high availability are shut down, and START ON OTHER NODES unless this one is back within about a minute (shutdown_policy=failover)
    cluster-may-stop: the cluster {cluster} has only one node connected to this quorum device, and MAY STOP
    vote-lost: the cluster {cluster} loses the vote of this quorum device for a while
    bastion: 'opsdeck''s server runs here: your session ends, and the change goes on after the boot'
    attended: '{why:fact}'
  refusal:
    task-still-running: 'the task {task} is still running on this node: try again when it has ended'
    backup-still-running: '{program} is still running after 55 minutes: try again when it has ended'
    vote-missing: 'the cluster has lost a vote since this change began: bring it back first'
    guests-unknown: 'Proxmox does not say which guests run: see ''pct list'' and ''qm list'''
    stopped-before-reboot: the change was stopped before the reboot
    no-systemd: 'this host does not run systemd: use a command step'
    server-not-enabled: 'opsdeck''s server runs here, and would not start again: enable opsdeck.service first'
    reboot-refused: systemd refuses to reboot
  output:
    guests-remembered: 'guests to be started again: {guests}'
    reboot-skipped: 'not rebooted: nothing asks for it'
    reboots-since: 'it reboots: {why:fact}'
    reboots: it reboots
  part:
    passphrase-possible: an encrypted disk may need a passphrase at boot
    disk-passphrase: the encrypted disk {disk} needs a passphrase at boot
    disk-not-in-crypttab: the encrypted disk {disk} may need a passphrase at boot, since /etc/crypttab does not say how it is unlocked
    zfs-passphrase: a ZFS dataset needs a passphrase at boot
    packages-ask: 'packages ask for it: {packages}'
    some-package-asks: packages ask for it
    new-kernel: '{file} is new'
