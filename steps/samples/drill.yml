about: a drill of a running project, which only reads
origin: written
step: {drill: /srv/wiki}
files:
  /list-root: run root 60 /usr/local/lib/opsdeck/opsdeck-drill report 20 60
commands:
  'docker ps *': |
    4f1c0e52a7b3
review: |
  key drill-cancelled: Rollback: the drill is cancelled, unless it has begun; it changes nothing that lasts
  note drill-waits: the check drills starts it at its next run, also outside the maintenance window; the original is only read
