about: >-
  Control a virtual machine or container of Proxmox VE, on the node that has it. In place of the number
  and the node, you can name a host whose guest is confirmed. {guest: web1, do: snapshot} as the first
  step protects a risky change; the snapshot is removed 7 days after that has succeeded. rollback goes
  back to a snapshot, and must be proposed by itself. discard removes a snapshot that opsdeck has taken.
  backup makes a backup now, schedule adds the guest to a backup job, and resize enlarges a disk. set
  changes memory, cores or onboot; a running virtual machine may need a reboot step after it.
object: {name: VMID, pattern: '[1-9][0-9]{2,8}', help: 'the number of a guest (or the name of its host, in a step without host)'}
verbs: [start, shutdown, reboot, snapshot, rollback, discard, backup, schedule, resize, migrate, set]
does:
  shutdown: shut down the guest
  set: configure the guest
  snapshot: take a snapshot of the guest
  rollback: go back to a snapshot of the guest
  discard: remove a snapshot of the guest
  backup: back up the guest
  schedule: schedule backups of the guest
  resize: enlarge a disk of the guest
destructive: [shutdown, reboot, migrate, rollback, discard]
timer: [start, shutdown, reboot, set]
params:
  name: {pattern: '[A-Za-z][A-Za-z0-9_-]{1,39}', help: 'the name of a snapshot; a new one with a name does not expire'}
  storage: {pattern: '[A-Za-z][A-Za-z0-9_.-]*', help: "a storage, for backup; by default that of the guest's job"}
  job: {pattern: '[A-Za-z0-9][A-Za-z0-9_:.-]*', help: 'the ID of a backup job, for schedule; by default the first that fits'}
  disk: {pattern: 'rootfs|(mp|ide|sata|scsi|virtio)[0-9]+|/[^,]+', help: 'a disk such as scsi0, or a mount point, for resize'}
  size: {pattern: '[1-9][0-9]{0,5}G', help: 'the new size in whole GiB, such as 20G, for resize; by default a quarter more, rounded up'}
  to: {pattern: '[A-Za-z0-9][A-Za-z0-9-]*', help: 'the name of the node in Proxmox, for migrate'}
  memory: {pattern: '[1-9][0-9]{1,7}', help: 'a number of MiB, for set'}
  cores: {pattern: '[1-9][0-9]{0,3}', help: 'a number, for set'}
  onboot: {pattern: '[01]', help: '1 or 0, for set; with 1 it starts when the node boots'}
  mac: {pattern: '([0-9a-f]{2}:){5}[0-9a-f]{2}', help: 'a MAC address in lower case that the guest must have'}
timeout: 1h
interruptible: false
include: [guest_snapshots, guest_storage]
facts:
  note:
    now: '{name} is {status}'
    live-migration: it keeps running, and its local disks are copied
    named-snapshot: a snapshot with a name stays until you discard it
    snapshot-expires: the snapshot is removed {days} days after this change has succeeded
    snapshot-pins-guest: on LVM-thin, a guest cannot migrate while it has a snapshot
    switched-off: the guest is switched off without a shutdown, and started again
    drift-follows: files that opsdeck has changed since then will show as drift
    backup-storage: the backup goes to the storage {storage}, and no older one is removed
    paused: on a storage without snapshots, the container is paused for a part of the backup
    other-jobs: '''job'' can be any of {jobs}'
  warn:
    offline-migration: a container is shut down to be moved
    data-lost: ALL DATA that the guest has written since {time} IS LOST
    foreign-snapshot: opsdeck has not taken this snapshot
    settings-go-back: 'these settings go back too: {settings}'
    only-way-back: its change has not succeeded, so this snapshot may be the only way back
    disks-left-out: a backup leaves out {disks}
    job-stops-guests: this job shuts its guests down for each backup
    partition-stays: 'only the disk grows: then enlarge the partition and the file system in the guest, as the runbook proxmox-guests says'
  add:
    joins-job: '{guest} to the backup job {job} ({schedule})'
  estimate:
    storage-free: the storage {storage} has {gib} GiB free
  rollback:
    old-values: the old values come back
    reboot-repeated: the reboot is repeated once the earlier steps are undone
    reboot-stays: a reboot cannot be taken back
    leaves-job: it is taken out of the job again
    shut-down: it is shut down
    started: it is started
    snapshot-stays: the snapshot stays; going back to it needs its own approval
    backup-stays: the backup stays
  no-rollback:
    stays-moved: it stays on {node}
    newer-data-gone: to keep the newer data, back the guest up first
    snapshot-gone: the snapshot is gone
    cannot-shrink: a disk cannot shrink
