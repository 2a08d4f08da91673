about: >-
  Restore a copy of a Compose project from its backups, start it in isolation, and remove it. The check drills starts that and has the result.
object: {name: DIRECTORY, pattern: '/.+', help: 'the directory of the project'}
verbs: [run]
default: run
does: {run: drill}
facts:
  note:
    drill-waits: the check drills starts it at its next run, also outside the maintenance window; the live project is only read
  refusal:
    drills-off: 'drills are off on this host: propose `check: drills` with `do: enable` first'
    no-project: no Compose project is running in this directory
  output:
    drill-requested: 'the drill is waiting: `opsdeck get backups` will have its result'
