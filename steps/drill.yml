about: >-
  Restore a copy of a Compose project or a Proxmox guest from its backups, start it in isolation, and remove it. The check drills starts that and has the result.
object: {name: DIRECTORY, pattern: '/.+|[1-9][0-9]{2,8}', help: 'the directory of the project, or the number of the guest'}
verbs: [run]
default: run
does: {run: drill}
timer: []
facts:
  rollback:
    drill-cancelled: the drill is cancelled, unless it has begun; it changes nothing that lasts
  note:
    drill-waits: the check drills starts it at its next run, also outside the maintenance window; the original is only read
  warn:
    privileged: the container or its backup is privileged, so programs from the backup run with the node's own root account
  refusal:
    drills-off: 'drills are off on this host: propose `check: drills` with `do: enable` first'
    no-project: no Compose project is running in this directory
    no-running-guest: no guest with this number is running on this host
    backups-unknown: 'Proxmox does not list its backups: see ''pvesm status'' on the node'
  output:
    drill-requested: 'the drill is waiting: `opsdeck get backups` will have its result'
