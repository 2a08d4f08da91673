about: >-
  Control a virtual machine or container of Proxmox VE, on the node that has it. set changes memory,
  cores or onboot; a running virtual machine may need a reboot step after it. A snapshot is never
  rolled back or removed, and a migration has no rollback. This step type follows the source of qm 9.2 and
  pct 6.1, and has NOT been tried on a real Proxmox node.
object: {name: VMID, pattern: '[1-9][0-9]{2,8}', help: the number of a guest}
verbs: [start, shutdown, reboot, snapshot, migrate, set]
does: {shutdown: shut down the guest, set: configure the guest}
destructive: [shutdown, reboot, migrate]
timer: [start, shutdown, reboot, set]
params:
  name: {pattern: '[A-Za-z][A-Za-z0-9_-]{1,39}', help: 'the name of a new snapshot'}
  to: {pattern: '[A-Za-z0-9][A-Za-z0-9-]*', help: 'the name of the node in Proxmox, for migrate'}
  memory: {pattern: '[1-9][0-9]{1,7}', help: 'a number of MiB, for set'}
  cores: {pattern: '[1-9][0-9]{0,3}', help: 'a number, for set'}
  onboot: {pattern: '[01]', help: '1 or 0, for set; with 1 it starts when the node boots'}
  mac: {pattern: '([0-9a-f]{2}:){5}[0-9a-f]{2}', help: 'a MAC address in lower case that the guest must have'}
timeout: 1h
interruptible: false
