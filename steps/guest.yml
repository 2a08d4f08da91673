about: >-
  Control a virtual machine or container of Proxmox VE, on the node that has it. In place of the number
  and the node, you can name a host whose guest is confirmed. {guest: web1, do: snapshot} as the first
  step protects a risky change; the snapshot is removed 7 days after that has succeeded. rollback goes
  back to a snapshot, and must be proposed by itself. discard removes a snapshot that opsdeck has taken.
  backup makes a backup now, schedule adds the guest to a backup job, and resize enlarges a disk. set
  changes memory, cores or onboot; a running virtual machine may need a reboot step after it.
  restore gives a guest the disks in its backup and keeps the old ones, or brings back a guest that is gone.
  copy restores the backup as a new guest, which is stopped and disconnected.
object: {name: VMID, pattern: '[1-9][0-9]{2,8}', help: 'the number of a guest (or the name of its host, in a step without host)'}
verbs: [start, shutdown, reboot, snapshot, rollback, discard, backup, schedule, resize, migrate, set, restore, copy]
does:
  shutdown: shut down the guest
  set: configure the guest
  snapshot: take a snapshot of the guest
  rollback: go back to a snapshot of the guest
  discard: remove a snapshot of the guest
  backup: back up the guest
  schedule: schedule backups of the guest
  resize: enlarge a disk of the guest
  restore: restore the guest
  copy: restore a copy of the guest
destructive: [shutdown, reboot, migrate, rollback, discard, restore]
timer: [start, shutdown, reboot, set]
params:
  name: {pattern: '[A-Za-z][A-Za-z0-9_-]{1,39}', help: 'the name of a snapshot; a new one with a name does not expire'}
  storage: {pattern: '[A-Za-z][A-Za-z0-9_.-]*', help: "a storage, for backup (by default that of the guest's job), or for the disks of restore and copy"}
  from:
    pattern: '[A-Za-z][A-Za-z0-9_.-]*:backup/[A-Za-z0-9_.:/+-]+|[a-z]+[0-9]*=[A-Za-z0-9_.:/-]+(,[a-z]+[0-9]*=[A-Za-z0-9_.:/-]+)*'
    help: "a backup's volume ID, for restore and copy; by default the newest. A revert names the old disks here, as KEY=VOLUME,..."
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
include: [guest_snapshots, guest_storage, guest_restore]
facts:
  note:
    now: '{name} is {status}'
    live-migration: it keeps running, and its local disks are copied
    named-snapshot: a snapshot with a name stays until you discard it
    snapshot-expires: the snapshot is removed {days} day{days:s} after this change has succeeded
    snapshot-pins-guest: on LVM-thin, a guest cannot migrate while it has a snapshot
    switched-off: the guest is switched off without a shutdown, and started again
    drift-follows: files that opsdeck has changed since then will show as drift
    backup-storage: the backup goes to the storage {storage}, and no older one is removed
    paused: on a storage without snapshots, the container is paused for a part of the backup
    other-jobs: '''job'' can be any of {jobs}'
    source: 'the backup is {backup}, of {time:time}'
    copy-made: the copy gets a new number and new MAC addresses; it is stopped, does not start at boot, and its interfaces are disconnected
    copy-lacks: 'the copy does not get {settings}'
    copy-excluded: 'the copy is excluded from the backup job {jobs}'
    guest-returns: 'there is no such guest now: {name} comes back with its number, addresses and settings'
    then-started: it starts at boot, so it is started
    down-for-switch: the guest runs during the restore, and is then shut down and started on the other disks
    drift-after-restore: its settings stay; files that differ on the other disks will show as drift
  warn:
    data-set-aside: THE GUEST'S PRESENT DATA IS SET ASIDE, as unused disks that stay until you remove them in Proxmox
    disks-stay: 'the backup lacks {disks}, which the guest keeps as it is'
    lacks-disks: 'the backup lacks {disks}, so the guest comes back without that'
    reaches-node: 'these settings in the backup give the guest a part of the node: {settings}'
    privileged: it is a privileged container
    of-earlier-guest: 'the backup is of {name}, ANOTHER GUEST that has had this number'
    newer-unknown: '{storages} cannot be read, and may have a newer backup'
    offline-migration: a container is shut down to be moved
    data-lost: ALL DATA that the guest has written since {time:time} IS LOST
    foreign-snapshot: opsdeck has not taken this snapshot
    settings-go-back: 'these settings go back too: {settings}'
    only-way-back: its change has not succeeded, so this snapshot may be the only way back
    disks-left-out: a backup leaves out {disks}
    job-stops-guests: this job shuts its guests down for each backup
    partition-stays: 'only the disk grows: then enlarge the partition and the file system in the guest, as the runbook proxmox-guests says'
  add:
    new-setting: '{setting} {value}'
    new-size: '{disk} {mib} MiB'
    joins-job: '{guest} to the backup job {job} ({schedule:fact})'
  estimate:
    storage-free: the storage {storage} has {gib} GiB free
    space-taken: 'the restored disks take up to {mib} MiB of the {gib} GiB that are free on {storage}'
  rollback:
    old-disks-back: the guest gets its present disks back
    copy-removed: the copy is removed
    guest-stays: a guest that is only partly restored is removed; a whole one stays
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
  remove:
    old-setting: '{setting} {value}'
    default-setting: '{setting} (the default)'
    old-size: '{disk} {mib} MiB'
  refusal:
    guest-replaced: 'the guest has moved, or another has taken its number: propose the step again'
    not-started: the guest has not started
    not-stopped: the guest has not stopped
    not-rebooted: the guest has not started again
    not-a-node: this host is not a Proxmox VE node
    on-other-node: 'there is no such guest here: it is on {node}, so propose the step again'
    no-guest: there is no such guest here
    other-guest: 'another guest has this number now: it lacks the MAC address {mac}'
    extra-param: '{verb} does not take ''{param}'': leave it out'
    missing-param: '{verb} needs a param: {params}'
    no-quorum: 'the node has no quorum: see the runbook quorum'
    template: 'it is a template: clone it in Proxmox'
    locked: 'the guest is locked for {lock}: try again when that has ended, or run ''{tool} unlock {guest}'' if no task is running'
    suspended: 'it is {status}: resume it first'
    not-running: 'it is not running: use do: start'
    no-node: the cluster has no node {node}
    snapshot-changed: 'the snapshot is no longer the one that the review showed: propose the step again'
    migration-failed: '{error}'
    not-arrived: the guest has not arrived on {node}
    has-moved: 'the guest has moved to {node}: migrate it back there'
    state-unknown: 'the guest''s state is unknown, because it may still be stopping: watch ''{tool} status {guest}'', and start it if it stops'
    snapshots-unknown: 'Proxmox does not say whether the guest can have snapshots: see ''pvesm status'' on the node'
    reserved-name: 'Proxmox reserves the name {name}: choose another, or leave it out'
    snapshot-exists: 'it has a snapshot of this name: choose another, or leave it out'
    mount-prevents-snapshot: 'a bind mount or device ({mounts}) prevents snapshots: back the guest up instead, with p on its row or do: backup'
    no-snapshot-storage: 'its storage has no snapshots: back the guest up instead, with p on its row or do: backup; or move its disks to ZFS or LVM-thin'
    snapshot-unfinished: 'Proxmox has not finished the snapshot {name}: see the guest''s tasks'
    no-snapshots: '''name'' must be one of the guest''s snapshots, and it has none'
    unknown-snapshot: '''name'' must be one of the guest''s snapshots, and it has {names}'
    snapshot-incomplete: 'the snapshot is incomplete: choose another, or use do: restore'
    not-newest: 'its storage can only go back to the newest snapshot: first remove {newer}'
    never-automatic: going back to a snapshot is never automatic
    rollback-unfinished: 'Proxmox has not finished the rollback: see the guest''s tasks'
    not-own-snapshot: 'opsdeck has not taken this snapshot: remove it in Proxmox'
    snapshot-not-removed: 'Proxmox has not removed the snapshot: see the guest''s tasks'
    no-backup-storage: 'no storage for backups is active on this node: see ''pvesm status'''
    storage-unusable: '{storage} cannot take a backup now: set ''storage'' to one of {usable}'
    vzdump-failed: '{error}'
    no-new-backup: 'vzdump has ended, but {storage} has no new backup of the guest: see the node''s tasks'
    already-in-job: 'the job {job} has this guest already: name another ''job'', or use do: backup'
    no-job: 'no enabled job on this node has a list of guests: create one in Proxmox under Datacenter, Backup, or add the guest to a job''s pool'
    unknown-job: '''job'' must be one of {usable}'
    not-in-job: 'the job {job} still lacks the guest: add it in Proxmox'
    unknown-disk: 'the node cannot tell which disk {disk} is: set ''disk'' to one of {disks}'
    not-resizable: '{disk} is a bind mount or a device, or has no size limit: make room in {volume} on the node'
    not-larger: 'a disk can only grow: ''size'' must be more than {mib} MiB'
    storage-full: 'the storage {storage} has only {free} MiB free: make room there, or give a smaller ''size'''
    not-grown: 'the disk has not grown: {error}'
    file-system-not-grown: 'the disk has grown, but its file system has not: run resize2fs on the volume ({error})'
    restore-elsewhere: 'the guest is on {node}: restore it there, or use do: copy if that node is dead'
    backups-unknown: 'Proxmox does not list its backups: see ''pvesm status'' on the node'
    no-backup: 'no storage of this node has a backup of the guest: try the node that has made it'
    backups-unread: 'no backup of the guest was found, but {storages} cannot be read: see ''pvesm status'''
    unknown-backup: '''from'' must be a backup of the guest, and the newest are {backups}'
    backup-unreadable: '{backup} cannot be read: see ''pvesm extractconfig {backup}'', or name an older one in ''from'''
    template-backup: 'the backup is of a template: restore it in Proxmox'
    earlier-guest: 'the newest backup is of {name}, another guest that has had this number: if you mean it, set ''from'' to {backup}'
    target-unusable: '{storage} cannot take the disks on this node: name another ''storage'''
    target-full: 'the disks need {needed} MiB, but {storage} has only {free} MiB free: make room there, or name another ''storage'''
    old-job: 'a job in /etc/pve/vzdump.cron would back up the copy: create that job again in Proxmox, and remove the old one'
    copy-of-disks: '''from'' must be a backup for a copy'
    mac-in-use: 'guest {guest} has the MAC address in the backup: remove that guest, or use do: copy'
    protected: 'the guest is protected: turn that off in its options, or use do: copy'
    other-type: 'the backup differs from the guest in its type, its privileges or its map of IDs: use do: copy'
    other-disks: 'the backup has {disks}, which the guest lacks or mounts elsewhere: add such a disk in Proxmox, or use do: copy'
    disk-gone: 'the guest no longer has {volume}: restore a backup instead'
    disks-changed: 'the guest''s disks have changed since the review: propose the step again'
    restore-failed: '{error}'
  output:
    copied: 'the copy is guest {guest}: when you are done, remove it in Proxmox, with the option to purge it from jobs'
    copy-gone: 'the copy {guest} is removed'
    not-our-guest: 'guest {guest} is not the one that this step has made, so it stays'
    restored: 'restored {backup}'
    switched: 'the replaced data stays in {volumes}'
    switched-back: the guest has its old disks again
    disks-unused: 'the guest keeps {volumes} as unused disks: remove them in Proxmox if you do not need them'
    needs-reboot: the change takes effect when the guest is rebooted
    snapshot-kept: 'the snapshot {name} stays: to go back to it, press p on the host'
    out-of-job: the guest is out of the job again
    stopped-again: the guest is stopped again
    values-back: the old values are back
    runs-again: the guest runs again
    snapshot-taken: took the snapshot {name}
    grown: '{disk} now has {gib} GiB'
  part:
    job-schedule: '{schedule} to {storage}'
