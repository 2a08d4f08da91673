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
  proxmox-storage, proxmox-ha, pihole, unbound, dnsmasq, asterisk, tailscale]
timeout: 1h
include: node
